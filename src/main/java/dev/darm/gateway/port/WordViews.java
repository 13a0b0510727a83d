package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.pattern.Patterns;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.darm.agent.Outdating;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.ProvenancePort.Earlier;
import dev.darm.gateway.port.ProvenancePort.RememberedView;
import dev.darm.gateway.port.ProvenancePort.ReplacedView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.gateway.port.ProvenancePort.TakenView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.encoding.TextCoverage;
import dev.darm.memory.knowledge.Conflict;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.knowledge.KnowledgeKeeper;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.Verdict;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.world.Stages;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The words of agents as they are told: each gets its address, is held against what is known, and takes back what it corrects. */
final class WordViews {

    /** How far a claim that is told is held against what is known (Algorithm 13). */
    static final int HOPS = 2;

    /** Of so many words, the newest of an agent, a new one may correct one that long-term memory does not have yet. */
    private static final int LATEST_WORDS = 32;

    /** The first statements of a word, by which it corrects another or is corrected. */
    private static final int MOST_COMPARED = 16;

    /** So long a word's reply waits for the searches for what says otherwise, and with it the agent's next word. Chosen. */
    private static final Duration SEARCHED_FOR = Duration.ofSeconds(4);

    private static final int MOST_LEFT_OUT = 10;

    private final AgentTurns turns = new AgentTurns();
    private final WordSeconds seconds = new WordSeconds();
    private final ProvenanceViews memory;
    private final GatewayPort port;
    private final StoredWords kept;
    private final Disputes disputes;
    private final NodePort.Rooms rooms;
    private final ActorSystem<?> system;
    private final int inFlight;
    private final String node;
    private final World world;
    private final Contradiction contradiction;

    WordViews(
            ProvenanceViews memory,
            GatewayPort port,
            StoredWords kept,
            Disputes disputes,
            NodePort.Rooms rooms,
            ActorSystem<?> system,
            GatewaySettings settings,
            String node) {
        this.memory = memory;
        this.port = port;
        this.kept = kept;
        this.disputes = disputes;
        this.rooms = rooms;
        this.system = system;
        this.inFlight = settings.documentsInFlight();
        this.node = node;
        this.world = WorldExtension.of(system);
        Contradiction known = KnowledgeSettings.of(system.settings().config().getConfig("darm"))
                .contradiction();
        // whether an agent corrects itself is for this node to say, and nothing that the heads agree on
        this.contradiction = new Contradiction(known.functional(), known.measuring(), Contradiction.LATEST_READER);
    }

    CompletionStage<RememberedView> remember(Word word, Predicate<String> beside) {
        Instant patient = world.now().plus(WordSeconds.PATIENCE);
        return turns.take(
                word.agent(),
                () -> word.said().map(said -> imported(word, said)).orElseGet(() -> toldNow(word, beside, patient)));
    }

    /** @param patient until when it may wait for the next second */
    private CompletionStage<RememberedView> toldNow(Word word, Predicate<String> beside, Instant patient) {
        Instant now = world.now();
        // a signed word has its time already
        Duration delay = word.signed().isPresent() || now.isAfter(patient)
                ? Duration.ZERO
                : seconds.delay(
                        word.agent(),
                        () -> statements(ToldWord.taken(word, now, 0).claims()),
                        now,
                        beside);
        if (delay.isZero()) return rememberAt(world.now(), word, beside);
        return Patterns.after(delay, system, () -> rememberAt(world.now(), word, beside));
    }

    /** It corrects no word, for that may be the later one; and what was forgotten since, at its new address or its old one, is not stored again. */
    private CompletionStage<RememberedView> imported(Word word, Earlier said) {
        Instant time = said.time().isBefore(world.now()) ? said.time() : world.now();
        List<ExtractedClaim> told = ToldWord.taken(word, time, 0).claims();
        List<ExtractedClaim> claims = new ArrayList<>(told);
        said.source().ifPresent(old -> told.forEach(claim -> claims.add(standingAt(old, claim))));
        return memory.forgotten(claims, time).thenCompose(gone -> {
            if (!gone.isEmpty())
                throw new Refusal(
                        WordBody.FORGOTTEN,
                        "forgotten",
                        "this was forgotten for good since it was said",
                        "no 'said', if it holds again");
            return rememberAt(time, word, source -> true);
        });
    }

    private static ExtractedClaim standingAt(String uri, ExtractedClaim claim) {
        SourceRef source =
                new SourceRef(uri, claim.source().line(), claim.source().passage());
        return new ExtractedClaim(claim.claim(), source, claim.heading(), claim.confidence(), claim.uncertainty());
    }

    private static List<String> statements(List<ExtractedClaim> claims) {
        return claims.stream().map(one -> one.claim().text()).toList();
    }

    private CompletionStage<RememberedView> rememberAt(Instant time, Word word, Predicate<String> beside) {
        return placed(word, time, 0, beside).thenCompose(told -> {
            List<ExtractedClaim> claims = told.claims();
            if (word.signed().isEmpty()) seconds.took(word.agent(), told, statements(claims));
            // a thing of the graph has a name, and a search for each of thousands would slow an import much
            if (word.about().isPresent()) return remember(word, told, claims, beside);
            return heardBefore(claims)
                    .thenCompose(heard -> remember(word, told, claims, beside)
                            .thenCombine(disputed(claims), (view, disputed) -> with(view, heard, disputed)));
        });
    }

    /** By the ids of the first claims of a word, what else says otherwise; nothing where recall does not answer soon, for the word is stored all the same. */
    private CompletionStage<Map<String, List<SideView>>> disputed(List<ExtractedClaim> claims) {
        return Source.from(claims)
                .take(MOST_COMPARED)
                .mapAsync(
                        1,
                        claim -> disputes.against(claim)
                                .thenApply(
                                        others -> Map.entry(claim.claim().id().hex(), others)))
                .takeWithin(SEARCHED_FOR)
                .runWith(Sink.seq(), system)
                .thenApply(all -> all.stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, again) -> one)))
                .exceptionally(late -> Map.of());
    }

    /** The ids of those that this node has read, and on which the heads have not voted. */
    private CompletionStage<Set<String>> heardBefore(List<ExtractedClaim> claims) {
        return Source.from(claims)
                .mapAsync(inFlight, claim -> memory.inShortTerm(claim.claim().id()))
                .mapConcat(found -> found
                        .entry()
                        .filter(entry -> entry.retries() == 0 && entry.state() != StmEntry.State.CONSENSUS)
                        .filter(entry -> isShownWith(entry.sources(), claims.getFirst()))
                        .stream()
                        .toList())
                .map(entry -> entry.id().hex())
                .runWith(Sink.seq(), system)
                .thenApply(Set::copyOf)
                .exceptionally(late -> Set.of());
    }

    private static RememberedView with(RememberedView view, Set<String> heard, Map<String, List<SideView>> disputed) {
        List<TakenView> claims = view.claims().stream()
                .map(one -> new TakenView(
                        one.id(),
                        one.text(),
                        one.known() || heard.contains(one.id()),
                        one.support(),
                        one.contradicts().isEmpty() ? disputed.getOrDefault(one.id(), List.of()) : one.contradicts()))
                .toList();
        return new RememberedView(
                view.source(), claims, view.replaces(), view.leftOut(), view.signatureDue(), view.node());
    }

    /**
     * The word at its address. One that is there already stays as it was. One that was withdrawn is not brought back, for nodes that have read
     * a version do not read it again: the word gets the next address. So does one after which its agent told what may have replaced it, for it is going back
     * on that.
     */
    private CompletionStage<ToldWord> placed(Word word, Instant time, int turn, Predicate<String> beside) {
        ToldWord told = ToldWord.taken(word, time, turn);
        if (word.signed().isPresent()) return CompletableFuture.completedStage(told);
        Supplier<CompletionStage<ToldWord>> next = () -> placed(word, time, turn + 1, beside);
        return kept.version(told.uri()).thenCompose(version -> {
            if (version.isEmpty()) return CompletableFuture.completedStage(told);
            if (version.get().equals(kept.nothing(told.uri()).content())) return next.get();
            return isOvertaken(word, told, beside)
                    .thenCompose(overtaken -> overtaken ? next.get() : again(word, told, turn, version.get(), next));
        });
    }

    private CompletionStage<Boolean> isOvertaken(Word word, ToldWord told, Predicate<String> beside) {
        List<ExtractedClaim> claims = told.claims();
        return kept.latest(word.agent(), word.project().orElse(AgentSource.NONE), LATEST_WORDS)
                .thenCompose(latest -> Source.from(latest.words().entrySet())
                        .takeWhile(other -> !other.getKey().equals(told.uri()))
                        .filterNot(other -> beside.test(other.getKey()))
                        .mapAsync(inFlight, other -> memory.document(other.getKey(), other.getValue()))
                        .mapConcat(found -> found.map(ToldWord::claimsOf).orElse(List.of()))
                        .filter(later -> claims.stream()
                                .limit(MOST_COMPARED)
                                .anyMatch(one -> Outdating.mayReplace(
                                        later.claim().text(), one.claim().text())))
                        .runWith(Sink.headOption(), system))
                .thenApply(Optional::isPresent);
    }

    /** The word as old as its {@code version}; but only what is told after it was forgotten brings a claim back. */
    private CompletionStage<ToldWord> again(
            Word word, ToldWord told, int turn, Hash version, Supplier<CompletionStage<ToldWord>> next) {
        return memory.document(told.uri(), version)
                .thenCompose(found -> found.map(before -> kept.forgotten(before)
                                .thenCompose(forgotten -> forgotten.isEmpty()
                                        ? CompletableFuture.completedStage(ToldWord.taken(word, before.time(), turn))
                                        : next.get()))
                        .orElseGet(() -> CompletableFuture.completedStage(told)));
    }

    /** The id of what an agent that told {@code old} in one of {@code sources} has said later, and holds instead. */
    CompletionStage<Optional<String>> correction(LongTermEntry old, List<SourceRef> sources) {
        Claim claim = old.claim();
        String told = SaidAt.timeIn(old.heading());
        return Source.from(sources.stream()
                        .flatMap(source -> AgentSource.of(source.uri()).stream())
                        .map(word -> AgentSource.SCHEME + word.agent() + "/" + word.project())
                        .distinct()
                        .toList())
                .mapAsync(
                        1,
                        scope -> port.recall(
                                claim.text(),
                                MOST_COMPARED,
                                true,
                                MemoryFilter.of(Optional.of(new SourceScope(scope)), Optional.empty())))
                .mapConcat(found -> found.found())
                .filter(found -> contradiction.between(Claim.of(found.text()), claim))
                .filter(found -> found.sources().stream()
                        .anyMatch(source -> source.heading() != null
                                && SaidAt.timeIn(source.heading()).compareTo(told) > 0))
                .map(GatewayPort.FindView::id)
                .runWith(Sink.headOption(), system)
                // the history is worth having without it
                .exceptionally(late -> Optional.empty());
    }

    private CompletionStage<RememberedView> remember(
            Word word, ToldWord told, List<ExtractedClaim> claims, Predicate<String> beside) {
        return memory.<KnowledgeKeeper.Command, KnowledgeKeeper.Verdicts>look(
                        rooms.knowledge(), ref -> new KnowledgeKeeper.Validate(claims, HOPS, ref))
                .thenApply(KnowledgeKeeper.Verdicts::verdicts)
                .thenCompose(verdicts -> memory.entries(concerned(claims, verdicts))
                        .thenCompose(known -> corrected(word, claims, verdicts, known, beside)
                                .thenCompose(corrected -> replace(corrected, told))
                                .thenCombine(
                                        waiting(verdicts, known),
                                        (stored, waiting) -> new RememberedView(
                                                told.uri(),
                                                taken(claims, verdicts, known, waiting, stored.replaced()),
                                                stored.replaced(),
                                                leftOut(word, claims),
                                                stored.signatureDue()
                                                        && word.signed().isEmpty(),
                                                node))));
    }

    private static List<String> leftOut(Word word, List<ExtractedClaim> claims) {
        return TextCoverage.sentencesLeftOut(word.text(), claims).stream()
                .limit(MOST_LEFT_OUT)
                .toList();
    }

    private record Stored(boolean signatureDue, List<ReplacedView> replaced) {}

    /** The new goes first: an agent whose call fails has lost nothing. Telling it again finishes what was begun. */
    private CompletionStage<Stored> replace(SortedMap<String, Set<Claim>> corrected, ToldWord told) {
        return Source.from(corrected.entrySet())
                .filterNot(one -> one.getKey().equals(told.uri()))
                .mapAsync(1, one -> kept.current(one.getKey()).thenApply(word -> Map.entry(word, one.getValue())))
                .runWith(Sink.seq(), system)
                .thenCompose(old -> kept.store(told)
                        .thenCompose(due -> Source.from(old)
                                .mapAsync(1, one -> kept.takeBack(one.getKey(), one.getValue()))
                                .runWith(Sink.seq(), system)
                                .thenApply(replaced -> new Stored(due, replaced))
                                .exceptionally(failure -> {
                                    throw besideTheOld(failure);
                                })));
    }

    private static Refusal besideTheOld(Throwable failure) {
        return new Refusal(
                503,
                "not-withdrawn",
                "the word is stored, and what it corrects is not withdrawn yet: "
                        + Stages.cause(failure).getMessage(),
                "nodes that are in reach; then tell it again");
    }

    /** The claims against a word that this node has read and the heads have not voted on. */
    private CompletionStage<Map<Hash, StmEntry>> waiting(List<Verdict> verdicts, SortedMap<Hash, LongTermEntry> known) {
        return Source.from(verdicts.stream()
                        .flatMap(verdict -> verdict.conflicts().stream().limit(MOST_COMPARED))
                        .map(Conflict::claimId)
                        .filter(id -> !known.containsKey(id))
                        .distinct()
                        .toList())
                .mapAsync(inFlight, memory::inShortTerm)
                .mapConcat(found -> found.entry().filter(entry -> entry.retries() == 0).stream()
                        .toList())
                .runWith(Sink.seq(), system)
                .thenApply(found -> found.stream().collect(Collectors.toMap(StmEntry::id, entry -> entry)));
    }

    /** Where the word no longer makes the claim, that may have been told again a moment ago, as the rest of it. */
    CompletionStage<ReplacedView> retract(String source, Hash claimId) {
        AgentSource of = AgentSource.of(source).orElseThrow();
        return turns.take(of.agent(), () -> kept.retract(source, of, claimId));
    }

    /** The claims of the same agent on the same project that cannot be true beside {@code claims}, by their sources: whoever says so corrects them. */
    private CompletionStage<SortedMap<String, Set<Claim>>> corrected(
            Word word,
            List<ExtractedClaim> claims,
            List<Verdict> verdicts,
            SortedMap<Hash, LongTermEntry> known,
            Predicate<String> beside) {
        SortedMap<String, Set<Claim>> corrected = new TreeMap<>();
        for (Verdict verdict : verdicts)
            for (Hash id : verdict.conflictsWith()) {
                LongTermEntry other = known.get(id);
                if (other == null) continue;
                for (SourceRef source : other.sources())
                    if (isOf(word, source.uri()) && !beside.test(source.uri()))
                        note(source.uri(), other.claim(), corrected);
            }
        // what was said a moment ago is not in long-term memory yet
        return kept.latest(word.agent(), word.project().orElse(AgentSource.NONE), LATEST_WORDS)
                .thenCompose(told -> Source.from(told.words().entrySet())
                        .filterNot(one -> beside.test(one.getKey()))
                        .mapAsync(inFlight, one -> memory.document(one.getKey(), one.getValue()))
                        .mapConcat(found -> found.stream().toList())
                        .runFold(corrected, (all, before) -> contradicted(before, claims, all), system));
    }

    private SortedMap<String, Set<Claim>> contradicted(
            Document before, List<ExtractedClaim> claims, SortedMap<String, Set<Claim>> corrected) {
        ToldWord.claimsOf(before).stream()
                .map(ExtractedClaim::claim)
                .limit(MOST_COMPARED)
                .filter(one ->
                        claims.stream().limit(MOST_COMPARED).anyMatch(now -> contradiction.between(now.claim(), one)))
                .forEach(one -> note(before.uri(), one, corrected));
        return corrected;
    }

    private static void note(String source, Claim claim, SortedMap<String, Set<Claim>> corrected) {
        corrected.computeIfAbsent(source, none -> new LinkedHashSet<>()).add(claim);
    }

    private static boolean isOf(Word word, String uri) {
        return AgentSource.of(uri)
                .filter(said -> said.agent().equals(word.agent())
                        && said.project().equals(word.project().orElse(AgentSource.NONE)))
                .isPresent();
    }

    private static List<Hash> concerned(List<ExtractedClaim> claims, List<Verdict> verdicts) {
        TreeSet<Hash> ids = new TreeSet<>();
        claims.forEach(claim -> ids.add(claim.claim().id()));
        verdicts.forEach(verdict -> ids.addAll(verdict.conflictsWith()));
        return List.copyOf(ids);
    }

    private List<TakenView> taken(
            List<ExtractedClaim> claims,
            List<Verdict> verdicts,
            SortedMap<Hash, LongTermEntry> known,
            Map<Hash, StmEntry> waiting,
            List<ReplacedView> replaced) {
        Set<String> gone = replaced.stream().map(ReplacedView::source).collect(Collectors.toSet());
        List<TakenView> taken = new ArrayList<>();
        for (int i = 0; i < claims.size(); i++) {
            ExtractedClaim claim = claims.get(i);
            LongTermEntry before = known.get(claim.claim().id());
            if (before != null && !isShownWith(before.sources(), claim)) before = null;
            List<SideView> against = new ArrayList<>();
            for (Hash id : verdicts.get(i).conflicts().stream()
                    .map(Conflict::claimId)
                    .distinct()
                    .toList()) {
                LongTermEntry agreed = known.get(id);
                StmEntry young = waiting.get(id);
                if (agreed != null && agreed.standing().holds() && stays(agreed.sources(), gone))
                    against.add(memory.side(agreed));
                else if (young != null && ofOthers(young.sources(), claim.source()))
                    against.add(ProvenanceViews.side(young));
            }
            taken.add(new TakenView(
                    claim.claim().id().hex(),
                    claim.claim().text(),
                    before != null && before.standing().holds(),
                    before == null || before.standing() == LongTermEntry.Standing.WITHDRAWN
                            ? Support.ofShortTerm(List.of(claim.source()), false)
                            : memory.support(before),
                    against));
        }
        return taken;
    }

    /** A word for another project or user is not known to who tells {@code claim}. */
    private static boolean isShownWith(Collection<SourceRef> sources, ExtractedClaim claim) {
        return Audience.of(List.of(claim.source())).meets(sources);
    }

    private static boolean stays(Collection<SourceRef> sources, Set<String> gone) {
        return sources.stream().anyMatch(source -> !gone.contains(source.uri()));
    }

    /** Short-term memory hears a moment later that an agent has corrected itself, so its own words there say nothing. */
    private static boolean ofOthers(Collection<SourceRef> sources, SourceRef own) {
        Optional<String> agent = AgentSource.of(own.uri()).map(AgentSource::agent);
        return sources.stream()
                .anyMatch(source ->
                        !AgentSource.of(source.uri()).map(AgentSource::agent).equals(agent));
    }
}
