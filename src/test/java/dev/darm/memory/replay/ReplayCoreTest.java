package dev.darm.memory.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Memories;
import dev.darm.memory.knowledge.KnowledgeGraph;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.shortterm.StmEntry;
import dev.darm.memory.shortterm.StmRequest;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class ReplayCoreTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final ReplaySettings SETTINGS = ReplaySettings.of(Memories.darm("memory"));

    private final ReplayCore core = new ReplayCore(SETTINGS, new Random(1));

    private static StmEntry fresh(int number, double salience, StmEntry.State state) {
        Claim claim = Claim.of("Buoy " + number + " is red.");
        return new StmEntry(
                claim.id(),
                claim,
                List.of(""),
                Memories.vector("buoy"),
                0.9,
                0.1,
                salience,
                List.of(Memories.source("a.md")),
                List.of(),
                Memories.GROUNDED,
                state,
                NOW,
                0,
                1,
                NOW,
                0,
                0,
                List.of());
    }

    private static List<StmEntry> fresh(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> fresh(i, i % 2 == 0 ? 0.8 : 0.2, StmEntry.State.PENDING))
                .toList();
    }

    private static List<LongTermEntry> old(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new LongTermEntry(
                        Hash.of("salt " + i),
                        Claim.of("Pier " + i + " is long."),
                        List.of(Memories.source("b.md")),
                        "",
                        0.9,
                        0.6,
                        1,
                        Standing.HELD,
                        NOW))
                .toList();
    }

    @Test
    void aCycleBeginsWhenTheNodeIdlesAndAtMostEveryFiveMinutes() {
        long second = 1_000_000_000;
        assertThat(core.begins(0, NOW.minusSeconds(60))).isFalse();
        assertThat(core.begins(18 * second, NOW)).isFalse();
        assertThat(core.begins(35 * second, NOW.plusSeconds(60))).isTrue();
        assertThat(core.begins(35 * second, NOW.plusSeconds(359))).isFalse();
        assertThat(core.begins(35 * second, NOW.plusSeconds(360))).isTrue();
    }

    @Test
    void fiftyAreDrawnAndTheSalientOnesFourTimesAsOften() {
        List<StmEntry> entries = fresh(2_000);
        long salient = 0;
        for (int cycle = 0; cycle < 100; cycle++) {
            List<StmEntry> drawn = core.draw(entries);
            assertThat(drawn.stream().map(StmEntry::id).distinct()).hasSize(50);
            salient += drawn.stream().filter(entry -> entry.salience() > 0.5).count();
        }

        assertThat(salient / 5_000.0).isBetween(0.77, 0.83);
    }

    @Test
    void whatTheHeadsAreJudgingOrHaveRejectedIsLeftAlone() {
        assertThat(core.draw(List.of(fresh(1, 0.9, StmEntry.State.VOTING), fresh(2, 0.9, StmEntry.State.REJECTED))))
                .isEmpty();
    }

    @Property(tries = 30)
    void eachOldEntryIsReplayedByExactlyOneNode(@ForAll @IntRange(min = 1, max = 13) int count) {
        SortedSet<String> nodes =
                new TreeSet<>(IntStream.range(0, count).mapToObj(i -> "n" + i).toList());
        List<LongTermEntry> page = old(100);

        assertThat(nodes.stream().flatMap(node -> core.own(page, node, nodes).stream()))
                .containsExactlyInAnyOrderElementsOf(page);
    }

    @Property(tries = 100)
    void whereverACycleIsCutShortItHasHadItsShareOfOldEntries(
            @ForAll @IntRange(max = 60) int fresh, @ForAll @IntRange(max = 30) int old) {
        List<ReplayCore.Item> items = ReplayCore.interleave(fresh(fresh), old(old));

        assertThat(items).hasSize(fresh + old).doesNotHaveDuplicates();
        int olds = 0;
        for (int done = 1; done <= items.size(); done++) {
            if (items.get(done - 1).old()) olds++;
            assertThat(olds * fresh).isGreaterThanOrEqualTo((done - olds) * old);
        }
    }

    @Test
    void aClaimGainsWhereItStandsFadesWhereItDoesNotAndACorrectionGetsToTheHeads() {
        KnowledgeGraph graph = new KnowledgeGraph(KnowledgeSettings.of(Memories.darm("knowledge")));
        ExtractedClaim port = Memories.read("Artery listens on port 25520.", "a.md");
        ExtractedClaim other = Memories.read("Artery listens on port 2552.", "b.md");
        assertThat(ReplayCore.signal(graph.bfsValidate(port, 2))).isEmpty();

        graph.rememberOwn(port);
        assertThat(ReplayCore.signal(graph.bfsValidate(port, 2))).contains(StmRequest.Signal.REPLAY_PASSED);

        graph.rememberOwn(other);
        assertThat(ReplayCore.signal(graph.bfsValidate(port, 2))).contains(StmRequest.Signal.REPLAY_FAILED);

        graph.learn(new LongTermEntry(
                Hash.ZERO, other.claim(), List.of(other.source()), "", 0.9, 0.6, 1, Standing.HELD, NOW));
        assertThat(ReplayCore.signal(graph.bfsValidate(port, 2))).contains(StmRequest.Signal.REPLAY_PASSED);
    }

    @Test
    void theOldestEntriesAreReplayedMostAndAllOfThemInTheEnd() {
        int[] times = new int[1_000];
        for (int cycle = 0; cycle < 5_000; cycle++) {
            int before = (int) Math.min(times.length, core.drawPlace(times.length - 1, 20));
            for (int place = before - 20; place < before; place++) times[place]++;
        }

        assertThat(IntStream.of(times).min().orElseThrow()).isPositive();
        assertThat(IntStream.of(times).limit(250).sum() / 100_000.0).isBetween(0.45, 0.55);
    }
}
