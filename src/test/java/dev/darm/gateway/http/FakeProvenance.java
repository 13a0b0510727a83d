package dev.darm.gateway.http;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.SourceView;
import dev.darm.gateway.port.ProvenancePort;
import dev.darm.gateway.port.Refusal;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Claim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes all that agents tell, and knows one claim, which alice told. */
final class FakeProvenance implements ProvenancePort {

    static final String CLAIM = "The lamp is green.";
    static final String ID = Claim.of(CLAIM).id().hex();

    final List<Word> told = new CopyOnWriteArrayList<>();
    final List<Optional<Asker>> askers = new CopyOnWriteArrayList<>();
    final List<Boolean> judged = new CopyOnWriteArrayList<>();
    final List<String> withdrawn = new CopyOnWriteArrayList<>();

    volatile @Nullable String standing = "HELD";

    final List<SourceView> others = new CopyOnWriteArrayList<>();

    private static final List<SourceView> SOURCES = List.of(new SourceView("agent:alice/-/-/1", 1, null, null, "ab"));

    @Override
    public CompletionStage<RememberedView> remember(Word word, Predicate<String> beside) {
        told.add(word);
        return done(new RememberedView(
                "agent:" + word.agent() + "/-/-/1",
                List.of(new TakenView("c-2", word.text(), false, "one agent's word: " + word.agent(), List.of(side()))),
                List.of(),
                List.of(),
                false,
                "node-1"));
    }

    @Override
    public CompletionStage<ReplacedView> retract(String source, Hash claimId) {
        if ("WITHDRAWN".equals(standing)) return done(new ReplacedView("", source, List.of()));
        withdrawn.add(source);
        return done(new ReplacedView(CLAIM, source, List.of()));
    }

    /** From now on {@code agent} says as well what alice says. */
    void alsoSaidBy(String agent) {
        alsoSaidBy(agent, "-");
    }

    void alsoSaidBy(String agent, String project) {
        others.add(new SourceView("agent:" + agent + "/" + project + "/-/1", 1, null, null, "ab"));
    }

    private static SideView side() {
        return new SideView(ID, CLAIM, "one agent's word: alice", SOURCES, "2026-01-31T12:00:00Z");
    }

    @Override
    public CompletionStage<HistoryView> history(String claim, Optional<Asker> asker) {
        askers.add(asker);
        if (!claim.equals(ID) && !claim.contains("lamp"))
            throw Refusal.notFound("unknown-claim", "memory holds nothing on this", "the id or the words of a claim");
        VoteView vote = new VoteView("node-1", "YES", "agreed", 0.9, 1, List.of("ab"));
        return done(new HistoryView(
                ID,
                CLAIM,
                "one agent's word: alice",
                standing,
                Stream.concat(SOURCES.stream(), others.stream()).toList(),
                List.of(side()),
                List.of(new SignatureView(SOURCES.getFirst().uri(), "node-1", ID)),
                List.of(new StepView("PROMOTE", 3L, "2026-01-31T12:00:00Z", null, List.of(), SOURCES, List.of(vote))),
                null));
    }

    @Override
    public CompletionStage<GraphView> graph(List<String> names, Optional<Asker> asker, int most) {
        EntityView lamp = new EntityView(
                "lamp",
                "thing",
                Stream.concat(SOURCES.stream(), others.stream())
                        .map(source -> new ObservationView(
                                "is green", "thing", source.uri(), "one agent's word: alice", List.of(), false))
                        .toList());
        RelationView relation = new RelationView(
                "lamp",
                "stands in",
                "hall",
                "agent:alice/house/-/2",
                "contested",
                List.of("The lamp stands in the cellar."),
                false);
        return done(new GraphView(
                names.isEmpty() || names.contains("lamp") ? List.of(lamp) : List.of(),
                asker.map(one -> one.sees(relation.source())).orElse(true) ? List.of(relation) : List.of(),
                true,
                0));
    }

    @Override
    public CompletionStage<ConflictsView> conflicts(Optional<Asker> asker) {
        askers.add(asker);
        return done(new ConflictsView(
                List.of(new ConflictView(
                        List.of(side()), List.of(side()), 1, 2, "2026-01-31T12:00:00Z", "2026-02-07T12:00:00Z", false)),
                List.of(new DisputeView(side(), List.of(side()))),
                List.of(new DisputeView(side(), List.of(side()))),
                "node-1"));
    }

    @Override
    public CompletionStage<SideView> judge(Hash id, boolean good) {
        judged.add(good);
        return done(side());
    }

    @Override
    public CompletionStage<WithdrawnView> withdraw(String source) {
        withdrawn.add(source);
        return done(new WithdrawnView(source, 1, 0, new TreeSet<>(List.of(4L)), ID));
    }

    @Override
    public CompletionStage<Map<String, StandingView>> standings(List<Hash> claims) {
        return done(claims.contains(Hash.ofHex(ID)) ? Map.of(ID, new StandingView("HELD", List.of("a.md"))) : Map.of());
    }

    private static <T> CompletionStage<T> done(T value) {
        return CompletableFuture.completedFuture(value);
    }

    @Override
    public CompletionStage<EpisodesView> episodes() {
        return CompletableFuture.completedFuture(new EpisodesView(List.of(), "n1"));
    }

    @Override
    public CompletionStage<CourseView> explain(String id) {
        return CompletableFuture.completedFuture(
                new CourseView(id, "Which port?", List.of(new StageView("RRC", "miss", List.of())), "n1"));
    }

    @Override
    public CompletionStage<ExportView> export(long before, int most) {
        return CompletableFuture.completedFuture(new ExportView(List.of(), null));
    }

    @Override
    public CompletionStage<ArchiveView> archive() {
        return CompletableFuture.completedFuture(new ArchiveView(List.of(), false, "n1"));
    }
}
