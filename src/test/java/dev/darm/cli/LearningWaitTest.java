package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When what was fed is known on every node that answers. */
class LearningWaitTest {

    private static JsonNode node(int documents, int claims, long height, int bodiesMissing) {
        try {
            return NodeApi.JSON.readTree("""
                {"ready": true, "height": %d, "learning": {"documents": %d, "claims": %d},
                 "counts": {"ltm bodies missing": %d}}\
                """.formatted(height, documents, claims, bodiesMissing));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static LearningWait.Look look(List<JsonNode> nodes) {
        for (int i = 0; i < nodes.size(); i++) ((ObjectNode) nodes.get(i)).put("node", "n" + i);
        return LearningWait.Look.of(nodes, new Stragglers(nodes));
    }

    private static boolean known(JsonNode... nodes) {
        return look(List.of(nodes)).nothingLeft();
    }

    @Test
    void allIsKnownWhenNothingWaitsAnywhereAndAllNodesAreAsFarAsTheFurthest() {
        assertThat(known(node(0, 0, 7, 0), node(0, 0, 7, 0))).isTrue();
        assertThat(known(node(1, 0, 7, 0), node(0, 0, 7, 0))).isFalse();
        assertThat(known(node(0, 0, 7, 0), node(0, 3, 7, 0))).isFalse();
        assertThat(known(node(0, 0, 7, 0), node(0, 0, 6, 0))).isFalse();
        assertThat(known(node(0, 0, 7, 0), node(0, 0, 7, 2))).isFalse();
    }

    @Test
    void progressIsToldOfAllThatWasFedAlsoWhileNodesReadNoFurther() {
        Headway headway = new Headway(look(100, 0, 70));
        for (int read = 10; read < 100; read += 10) {
            // a thousand claims each, of which ten thousand wait at any time
            headway.see(look(100 - read, 10_000, 70 + 1_000 * (read - 10)));

            assertThat(100 - headway.rest()).isEqualTo(read - 10);
        }
    }

    @Test
    void whatTheHeadsRefuseIsNotWaitedFor() {
        Headway headway = new Headway(look(0, 40, 0));
        headway.see(look(0, 0, 30));

        assertThat(headway.rest()).isEqualTo(1);
    }

    @Test
    void progressOnDocumentsOfUnlikeSizesNamesNoTotalAndNeverGoesBack() {
        StringWriter told = new StringWriter();
        Headway headway = new Headway(look(4, 0, 0));
        try (Progress progress = Progress.inPercent("Learn", new PrintWriter(told))) {
            for (LearningWait.Look look :
                    List.of(look(3, 0, 10), look(2, 900, 10), look(0, 400, 600), look(0, 0, 990))) {
                int step = headway.see(look);
                assertThat(step).isNotNegative();
                progress.step(step);
            }
            progress.step(headway.rest());
        }

        assertThat(told.toString().lines())
                .containsExactly("Learn: 20 %", "Learn: 60 %", "Learn: 90 %", "Learn: 100 %");
    }

    private static LearningWait.Look look(int documents, int claims, long known) {
        return new LearningWait.Look(documents, claims, known, 0, false, "", "");
    }

    @Test
    void theLastWordSaysWhatTheEncoderHasNotRead() {
        ObjectNode busy = (ObjectNode) node(0, 0, 7, 0);
        busy.withObject("counts").put("sentence vectors due", 12);
        LearningWait.Look look = look(List.of(node(0, 0, 7, 0), busy));

        assertThat(look.nothingLeft()).isTrue();
        assertThat(look.done()).contains("still has 12 claims to read");
        assertThat(look(List.of(node(0, 0, 7, 0))).done()).doesNotContain("encoder");

        busy.put("sentenceEncoderSilent", true);
        assertThat(look(List.of(busy, node(0, 0, 7, 0))).done())
                .endsWith("no sentence encoder answers (./darm up starts it), so only the very words find 12 claims.");
    }

    @Test
    @Timeout(30)
    void theWaitEndsWhileOthersGoOnWritingAndOneNodeIsAlwaysABlockBehind(@TempDir Path folder) throws IOException {
        Path note = Files.writeString(folder.resolve("gate&barn.md"), "The code of the gate is 7300.");
        try (CannedNode ahead = busy("a", 10, note);
                CannedNode behind = busy("b", 9, note)) {
            CannedNode.Ran ran = CannedNode.run(
                    "ingest",
                    "--wait",
                    note.toString(),
                    "--token",
                    "none",
                    "--node",
                    ahead.address() + "," + behind.address());

            assertThat(ran.out()).contains("Every node that answers knows it.");
        }
    }

    /** A node that always has more to learn, but not of {@code note}. */
    private static CannedNode busy(String name, long firstHeight, Path note) throws IOException {
        CannedNode node = new CannedNode().takesDocuments();
        AtomicLong height = new AtomicLong(firstHeight);
        node.beforeEach(uri -> {
            boolean ofNote = ("fed=" + FedInput.of(note, true).uri()).equals(uri.getQuery());
            JsonNode state = ofNote ? node(0, 0, height.incrementAndGet(), 0) : node(1, 5, height.get(), 0);
            node.says(
                    "/darm/status", 200, ((ObjectNode) state).put("node", name).toString());
        });
        return node;
    }
}
