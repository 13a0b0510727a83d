package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Voices;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The standing of claims that have to do with each other: a fold over their facts in chain order, made anew each time.
 * It depends on the facts, their bodies and the time of the last block alone.
 *
 * <p>At commit a fact runs through the last two stages of the validity suite (DARM-ANN 6.0 §9): stage 4 asks whether what is
 * held before it says otherwise, unless it openly challenges that; stage 5 whether the heads together are sure enough and
 * near enough to each other. A claim that fails is quarantined.
 *
 * <p>A forgotten fact has no body, so its claim is in no entry and contradicts nothing. Votes need no bodies: up to its
 * tombstone it may stand like any other whose body is not here, and what votes decided by then stays decided. From its
 * tombstone on it no longer stands, so an open contest of which it is a side ends.
 */
final class Fold {

    /**
     * A claim so far.
     *
     * @param place of the fact that brought it in
     * @param entry with the standings that a claim has by itself: all but CONTESTED; its sources are those of its first fact, and {@link Fold#dated} has all
     */
    record Line(long place, LongTermEntry entry) {

        boolean held() {
            return entry.standing() == Standing.HELD;
        }

        Line now(LongTermEntry next) {
            return new Line(place, next);
        }
    }

    private static final OptionalInt EVEN = OptionalInt.of(0);

    private final RulesByHeight rules;

    /** Any fact of the chain by its commitment, for the targets of challenges. */
    private final Function<Hash, @Nullable Fact> facts;

    /** The claims that contradict a claim by the rules of a height. */
    private final BiFunction<Hash, Long, TreeSet<Hash>> rivals;

    private final Map<Hash, Line> lines = new TreeMap<>();
    private final Map<Hash, Contest> contests = new TreeMap<>();
    private final TreeMap<Long, Hash> challenges = new TreeMap<>();

    /** The places of the claims that have more than one fact, by source. They are changed in place: a line of every daily note has a fact for each. */
    private final Map<Hash, TreeMap<SourceRef, Mention>> places = new TreeMap<>();

    /** Claims that are held by a tie whose other side has no body here: they may have lost it, so they stand against nothing. */
    private final TreeSet<Hash> reprieved = new TreeSet<>();

    /** Height of the last tombstone taken. */
    private long buriedTo;

    Fold(RulesByHeight rules, Function<Hash, @Nullable Fact> facts, BiFunction<Hash, Long, TreeSet<Hash>> rivals) {
        this.rules = rules;
        this.facts = facts;
        this.rivals = rivals;
    }

    /** Takes the facts and their tombstones, in chain order, and then the time up to {@code now}. */
    void over(Collection<Fact> inOrder, Instant now) {
        TreeMap<Long, Instant> tombstones = tombstones(inOrder);
        for (Fact fact : inOrder) {
            bury(tombstones.headMap(fact.height()));
            decideDue(fact.time());
            take(fact);
            decideTied();
            endReprieves(fact.height());
            turn(fact.recordedAt());
            endMoot();
        }
        bury(tombstones);
        decideDue(now);
    }

    /** Those that name one of the facts or what one challenges, by the heights of their blocks. */
    private TreeMap<Long, Instant> tombstones(Collection<Fact> inOrder) {
        TreeMap<Long, Instant> tombstones = new TreeMap<>();
        for (Fact fact : inOrder) {
            fact.burial().ifPresent(burial -> tombstones.put(burial.height(), burial.time()));
            for (Hash target : fact.item().targets())
                Optional.ofNullable(facts.apply(target))
                        .flatMap(Fact::burial)
                        .ifPresent(burial -> tombstones.put(burial.height(), burial.time()));
        }
        return tombstones;
    }

    /** A tombstone comes after the facts of its block. */
    private void bury(SortedMap<Long, Instant> tombstones) {
        tombstones.forEach((height, time) -> {
            decideDue(time);
            buriedTo = height;
            endMoot();
        });
        tombstones.clear();
    }

    Map<Hash, Line> lines() {
        return lines;
    }

    Map<Hash, Contest> contests() {
        return contests;
    }

    /** The entry of a claim as the rest of the node sees it. */
    LongTermEntry entry(Line line) {
        Hash claimId = line.entry.claim().id();
        List<Contest> open = contests.values().stream()
                .filter(contest ->
                        line.held() && contest.open() && sides(contest).contains(claimId))
                .toList();
        if (open.isEmpty()) return dated(line);
        return dated(line)
                .contestedBy(open.stream()
                        .flatMap(contest ->
                                contest.challenger().filter(claimId::equals).isPresent()
                                        ? contest.targets().stream()
                                        : Stream.of(contest.challenge()))
                        .filter(this::stands)
                        .map(this::entryOf)
                        .distinct()
                        .toList());
    }

    /** Notes {@code time} in the entries that have just begun or ceased to hold. */
    private void turn(Instant time) {
        lines.replaceAll((id, line) -> line.now(line.entry.turnedAt(time)));
    }

    private void take(Fact fact) {
        switch (fact.item().kind()) {
            case PROMOTE -> fact.body().ifPresent(body -> enter(fact, body));
            case WITHDRAW -> fact.body().ifPresent(this::withdraw);
            case CHALLENGE -> {
                fact.body().ifPresent(body -> enter(fact, body));
                if (sure(fact)) open(fact);
            }
            case EVIDENCE -> {
                fact.body().ifPresent(body -> addSources(fact, body));
                count(fact);
            }
            case RESOLVE -> {}
        }
    }

    private void enter(Fact fact, ClaimBody body) {
        Line line = lines.get(body.claim().id());
        if (line == null) {
            Standing standing = valid(fact, body) ? Standing.HELD : Standing.QUARANTINED;
            lines.put(
                    body.claim().id(), new Line(fact.place(), first(fact, body).withStanding(standing)));
            return;
        }
        if (fact.item().kind() != NominationItem.Kind.CHALLENGE && trespasses(line, fact, body)) return;
        // what lost or failed for one project may be told for another, and starts there with new sources
        if (!line.held() && !audience(body.sources(), fact.height()).isAll() && valid(fact, body))
            line = line.now(line.entry.withStanding(Standing.WITHDRAWN));
        boolean again = switch (line.entry.standing()) {
            case HELD, CONTESTED -> true;
            case WITHDRAWN, QUARANTINED -> valid(fact, body);
            case SUPERSEDED -> fact.item().kind() == NominationItem.Kind.CHALLENGE && sure(fact);
        };
        LongTermEntry entry = line.entry;
        if (again) entry = with(entry, fact, body).withStanding(Standing.HELD);
        else if (entry.standing() != Standing.WITHDRAWN) entry = with(entry, fact, body);
        else entry = with(entry, fact, body).withStanding(Standing.QUARANTINED);
        lines.put(body.claim().id(), line.now(entry));
    }

    /** Stages 4 and 5. */
    private boolean valid(Fact fact, ClaimBody body) {
        boolean openly = fact.item().kind() == NominationItem.Kind.CHALLENGE;
        return rules.at(fact.height())
                .stages()
                .examine(!openly && contradicted(body, fact.height()), fact.confidence(), fact.spread())
                .commits();
    }

    private boolean contradicted(ClaimBody body, long height) {
        for (Hash rival : rivals.apply(body.claim().id(), height)) {
            Line line = lines.get(rival);
            if (line != null
                    && line.held()
                    && !reprieved.contains(rival)
                    && audience(body.sources(), height).meets(sources(line))) return true;
        }
        return false;
    }

    /** Whether further sources would show a held claim where another contradicts it that it did not meet before: only a challenge may. */
    private boolean trespasses(Line line, Fact fact, ClaimBody body) {
        TreeSet<Hash> others = rivals.apply(body.claim().id(), fact.height());
        if (others.isEmpty() || !line.held()) return false;
        Audience before = audience(sources(line), fact.height());
        Audience further = audience(body.sources(), fact.height());
        return others.stream()
                .map(lines::get)
                .anyMatch(other -> other != null && other.held() && further.meetsMoreOf(sources(other), before));
    }

    private Audience audience(Collection<SourceRef> sources, long height) {
        return rules.at(height).contradiction().audience(sources);
    }

    private Collection<SourceRef> sources(Line line) {
        TreeMap<SourceRef, Mention> all = places.get(line.entry.claim().id());
        return all == null ? line.entry.sources() : all.keySet();
    }

    /** Those to whom the sides of {@code contest} with these commitments are shown, as far as they stand; all, where the text of one is not here. */
    private Audience audience(Contest contest, List<Hash> sides) {
        List<SourceRef> sources = new ArrayList<>();
        for (Hash side : sides) {
            if (!stands(side)) continue;
            Line line = claimOf(side).map(lines::get).orElse(null);
            if (line == null || audience(sources(line), heightOf(contest)).isAll()) return Audience.ALL;
            sources.addAll(sources(line));
        }
        return audience(sources, heightOf(contest));
    }

    private boolean sure(Fact fact) {
        return rules.at(fact.height()).stages().sure(fact.confidence(), fact.spread());
    }

    private static LongTermEntry first(Fact fact, ClaimBody body) {
        return new LongTermEntry(
                fact.item().commitment(),
                body.claim(),
                body.sources(),
                body.headings(),
                Basis.toShare(fact.confidence()),
                Basis.toShare(fact.item().salience()),
                fact.height(),
                Standing.HELD,
                fact.time(),
                Optional.empty(),
                List.of(),
                fact.votes(),
                List.of());
    }

    /** More sources, and no less confidence; what all its sources had withdrawn starts with new ones. */
    private LongTermEntry with(LongTermEntry entry, Fact fact, ClaimBody body) {
        TreeMap<SourceRef, Mention> mentions = placesOf(entry);
        if (entry.standing() == Standing.WITHDRAWN) mentions.clear();
        // a document is promoted with all its places, so those of its earlier versions go
        if (fact.item().kind() != NominationItem.Kind.EVIDENCE)
            for (String uri : SourceRef.uris(body.sources()))
                in(uri, mentions).keySet().retainAll(body.sources());
        for (Mention one : body.mentions())
            mentions.merge(one.source(), one, (known, stated) -> known.heading().isEmpty() ? stated : known);
        return entry.atLeast(
                Basis.toShare(fact.confidence()), Basis.toShare(fact.item().salience()), fact.votes());
    }

    private TreeMap<SourceRef, Mention> placesOf(LongTermEntry entry) {
        return places.computeIfAbsent(entry.claim().id(), id -> {
            TreeMap<SourceRef, Mention> first = new TreeMap<>();
            entry.mentions().forEach(one -> first.put(one.source(), one));
            return first;
        });
    }

    /** The part of {@code mentions} that lies in one document, as a view; no name sorts between {@code uri} and it with the least character behind it. */
    private static SortedMap<SourceRef, Mention> in(String uri, TreeMap<SourceRef, Mention> mentions) {
        return mentions.subMap(
                new SourceRef(uri, Integer.MIN_VALUE, Hash.ZERO),
                new SourceRef(uri + '\0', Integer.MIN_VALUE, Hash.ZERO));
    }

    /** The entry of {@code line} with all its sources, the foremost first. */
    private LongTermEntry dated(Line line) {
        TreeMap<SourceRef, Mention> all = places.get(line.entry.claim().id());
        return line.entry.saidAt(all == null ? line.entry.mentions() : all.values());
    }

    private void addSources(Fact fact, ClaimBody body) {
        lines.computeIfPresent(
                body.claim().id(),
                (id, line) -> line.entry.standing() == Standing.WITHDRAWN || trespasses(line, fact, body)
                        ? line
                        : line.now(with(line.entry, fact, body)));
    }

    /** A document that no longer says it does so at none of its places. The last sources stay named, so that one can see who said it. */
    private void withdraw(ClaimBody body) {
        Set<String> documents = SourceRef.uris(body.sources());
        lines.computeIfPresent(body.claim().id(), (id, line) -> {
            TreeMap<SourceRef, Mention> mentions = placesOf(line.entry);
            if (mentions.keySet().stream().allMatch(place -> documents.contains(place.uri())))
                return line.now(line.entry.withStanding(Standing.WITHDRAWN));
            documents.forEach(uri -> in(uri, mentions).clear());
            return line;
        });
    }

    private void open(Fact fact) {
        TreeSet<Hash> named = new TreeSet<>();
        if (rules.at(fact.height()).countsSources())
            FetchedPassage.namedByMost(fact.yes()).forEach(read -> named.add(read.passage()));
        else fact.yes().forEach(vote -> vote.evidence().forEach(read -> named.add(read.passage())));
        Hash challenge = fact.item().commitment();
        contests.put(
                challenge,
                new Contest(
                        challenge,
                        fact.opening().map(Disclosure::salt),
                        fact.claimId(),
                        fact.item().targets(),
                        fact.time(),
                        fact.time().plus(rules.at(fact.height()).contestPeriod()),
                        Contest.Side.NONE,
                        Contest.Side.NONE,
                        named,
                        Contest.Outcome.OPEN));
        challenges.put(fact.place(), challenge);
    }

    private void count(Fact fact) {
        Contest contest = contests.get(fact.item().targets().getFirst());
        Hash side = fact.item().targets().getLast();
        if (contest == null || !contest.open() || !contest.has(side)) return;
        Contest.Side old = contest.old();
        Contest.Side fresh = contest.fresh();
        TreeSet<Hash> named = new TreeSet<>(contest.named());
        for (int score : rulesOf(contest).countsSources() ? ofSources(fact, named) : ofHeads(fact, named))
            if (side.equals(contest.challenge())) fresh = fresh.with(score);
            else old = old.with(score);
        Contest counted = contest.tallied(old, fresh, named);
        contests.put(contest.challenge(), counted);
        if (old.votes() + fresh.votes() >= rulesOf(contest).contestVotes()) decide(counted);
    }

    /** The scores of a fact's evidence-votes: one for each source that has had none, where it brings a passage that is not {@code named} yet; both are named then. */
    private static List<Integer> ofSources(Fact fact, Set<Hash> named) {
        List<Integer> scores = new ArrayList<>();
        for (FetchedPassage read : FetchedPassage.namedByMost(fact.yes()))
            if (named.add(read.passage()) && !read.equals(read.saidAgain()) && named.add(read.source()))
                scores.add(fact.confidence());
        return scores;
    }

    /** The same on older chains: one for each YES that names a passage that no fact before has named. */
    private static List<Integer> ofHeads(Fact fact, Set<Hash> named) {
        List<ItemVote> news = fact.yes().stream()
                .filter(vote -> vote.evidence().stream().anyMatch(read -> !named.contains(read.passage())))
                .toList();
        news.forEach(vote -> vote.evidence().forEach(read -> named.add(read.passage())));
        return news.stream().map(ItemVote::score).toList();
    }

    /** Those under which it was opened, like the time that it has. */
    private MemoryRules rulesOf(Contest contest) {
        return rules.at(heightOf(contest));
    }

    private long heightOf(Contest contest) {
        Fact challenge = facts.apply(contest.challenge());
        return challenge == null ? 0 : challenge.height();
    }

    private void decideDue(Instant time) {
        for (Hash challenge : new ArrayList<>(challenges.values())) {
            Contest contest = contests.get(challenge);
            if (contest != null && contest.isDue(time)) {
                decide(contest);
                endReprieves(heightOf(contest));
                turn(contest.dueAt());
                endMoot();
            }
        }
    }

    /** Decides each tie as soon as more is said for one side. */
    private void decideTied() {
        for (Hash challenge : challenges.values()) {
            Contest contest = contests.get(challenge);
            if (contest != null
                    && contest.outcome() == Contest.Outcome.TIED
                    && !isMoot(contest)
                    && !againstAgents(contest).equals(EVEN)) decide(contest);
        }
    }

    private void decide(Contest contest) {
        boolean whole = isWhole(contest);
        OptionalInt voices = againstAgents(contest);
        if (voices.equals(EVEN)) {
            // a side whose text is gone may have weighed more, and have won
            if (!whole) reprieved.addAll(sides(contest));
            close(contest, Contest.Outcome.TIED);
            return;
        }
        long lead = voices.isPresent()
                ? voices.getAsInt()
                : contest.fresh().scores() - contest.old().scores();
        boolean tieToBreak = lead == 0 && rulesOf(contest).breaksTies();
        boolean replaced = lead > 0 || tieToBreak && winsTie(contest);
        if (replaced) {
            Hash winner = entryOf(contest.challenge());
            Audience among = audience(contest, List.of(contest.challenge()));
            for (Hash target : contest.targets()) claimOf(target).ifPresent(id -> supersede(id, winner, among));
        } else {
            Hash winner = contest.targets().stream()
                    .filter(this::stands)
                    .findFirst()
                    .orElse(contest.targets().getFirst());
            contest.challenger().ifPresent(id -> supersede(id, entryOf(winner), audience(contest, contest.targets())));
        }
        if ((tieToBreak || voices.isPresent()) && !whole) reprieved.addAll(sides(contest));
        close(contest, replaced ? Contest.Outcome.REPLACED : Contest.Outcome.KEPT);
    }

    /**
     * Where the votes are even and only agents say the old side: above 0 when a document or more agents say the challenger, below when fewer do, and
     * {@link #EVEN} when as many do, or a text is not here. Empty otherwise, and under rules that keep no such tie.
     */
    private OptionalInt againstAgents(Contest contest) {
        if (!rulesOf(contest).keepsTiesOfAgents()
                || contest.fresh().votes() != contest.old().votes()) return OptionalInt.empty();
        List<Voices> old = challenged(contest)
                .map(entry -> Voices.among(entry.sources(), audience(contest, List.of(contest.challenge()))))
                .toList();
        if (!old.stream().allMatch(Voices::onlyAgents)) return OptionalInt.empty();
        Optional<Voices> fresh = contest.challenger()
                .map(lines::get)
                .map(line -> Voices.among(sources(line), audience(contest, contest.targets())));
        if (fresh.isPresent() && !fresh.get().onlyAgents()) return OptionalInt.of(1);
        if (fresh.isEmpty()) return EVEN;
        int most = old.stream().mapToInt(voices -> voices.agents().size()).max().orElse(0);
        int lead = fresh.get().agents().size() - most;
        // a text that is missing can only add to the old side
        return OptionalInt.of(isWhole(contest) ? lead : Math.min(lead, 0));
    }

    /** Whether the texts of all its sides are here. */
    private boolean isWhole(Contest contest) {
        return contest.challenger().isPresent()
                && contest.targets().stream().allMatch(target -> claimOf(target).isPresent());
    }

    /** The entries of the old side that are held. */
    private Stream<LongTermEntry> challenged(Contest contest) {
        return contest.targets().stream()
                .flatMap(target -> claimOf(target).map(lines::get).filter(Line::held).stream())
                .map(this::dated);
    }

    /** A claim that may have lost its tie gives way to a later one that contradicts it, unless the two have a contest of their own. */
    private void endReprieves(long height) {
        for (Hash claimId : reprieved) {
            Line own = lines.get(claimId);
            if (own == null || !own.held()) continue;
            for (Hash rival : rivals.apply(claimId, height)) {
                Line other = lines.get(rival);
                if (other != null
                        && other.held()
                        && other.place > own.place
                        && contests.values().stream()
                                .noneMatch(contest ->
                                        contest.open() && sides(contest).containsAll(List.of(claimId, rival))))
                    supersede(claimId, other.entry.commitment(), audience(sources(other), height));
            }
        }
    }

    /** Whether a document says the challenger, and of each entry that it challenges only agents say that, or an earlier date, or the text is gone. */
    private boolean winsTie(Contest contest) {
        Optional<ClaimBody> challenger = Optional.ofNullable(facts.apply(contest.challenge()))
                .flatMap(Fact::body)
                .filter(body -> !AgentSource.all(body.sources()));
        if (challenger.isEmpty()) return false;
        // the time of an agent's word is no date of a document, and a slip in a year must not outdate what is true
        // until then
        LocalDate latest = LocalDate.ofInstant(contest.dueAt(), ZoneOffset.UTC);
        Optional<SaidAt> said = SaidAt.of(challenger.get().heading())
                .filter(date -> !date.isAfter(latest)
                        && (!challenger.get().hasOneHeading()
                                || challenger.get().sources().stream()
                                        .allMatch(source ->
                                                AgentSource.of(source.uri()).isEmpty())));
        return challenged(contest)
                .allMatch(old -> AgentSource.all(old.sources())
                        || SaidAt.of(old.heading())
                                .filter(then -> said.isPresent() && said.get().compareTo(then) > 0)
                                .isPresent());
    }

    /** A claim loses {@code among} those to whom the winner is shown; what agents told for others stays. */
    private void supersede(Hash claimId, Hash by, Audience among) {
        lines.computeIfPresent(claimId, (id, line) -> {
            if (!line.held()) return line;
            if (among.isAll() || sources(line).stream().allMatch(source -> among.meets(List.of(source))))
                return line.now(line.entry.superseded(by));
            placesOf(line.entry).keySet().removeIf(source -> among.meets(List.of(source)));
            return line;
        });
    }

    private void endMoot() {
        for (Hash challenge : challenges.values()) {
            Contest contest = contests.get(challenge);
            if (contest != null && contest.open() && isMoot(contest)) close(contest, Contest.Outcome.MOOT);
        }
    }

    /** Whether its challenger or all that it challenges no longer stand, or nobody is shown both sides any more. */
    private boolean isMoot(Contest contest) {
        return !stands(contest.challenge())
                || contest.targets().stream().noneMatch(this::stands)
                || !audience(contest, List.of(contest.challenge())).meets(audience(contest, contest.targets()));
    }

    /** Whether the claim of a fact is held; one whose body is not here may be, until it is forgotten. */
    private boolean stands(Hash commitment) {
        Fact fact = facts.apply(commitment);
        if (fact == null) return false;
        if (fact.burial().filter(burial -> burial.height() <= buriedTo).isPresent()) return false;
        Optional<Hash> claimId = fact.claimId();
        if (claimId.isEmpty()) return true;
        Line line = lines.get(claimId.get());
        return line != null && line.held();
    }

    private void close(Contest contest, Contest.Outcome outcome) {
        contests.put(contest.challenge(), contest.with(outcome));
    }

    private TreeSet<Hash> sides(Contest contest) {
        TreeSet<Hash> claims = new TreeSet<>();
        contest.challenger().ifPresent(claims::add);
        for (Hash target : contest.targets()) claimOf(target).ifPresent(claims::add);
        return claims;
    }

    /** The commitment by which the entry of a fact's claim goes. */
    private Hash entryOf(Hash commitment) {
        return claimOf(commitment)
                .map(lines::get)
                .map(line -> line.entry.commitment())
                .orElse(commitment);
    }

    private Optional<Hash> claimOf(Hash commitment) {
        return Optional.ofNullable(facts.apply(commitment)).flatMap(Fact::claimId);
    }
}
