package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Progress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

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

    private static boolean known(JsonNode... nodes) {
        return LearningWait.Look.of(List.of(nodes)).nothingLeft();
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
        return new LearningWait.Look(documents, claims, known, 0, "", "");
    }

    @Test
    void theLastWordSaysWhatTheEncoderHasNotRead() {
        ObjectNode busy = (ObjectNode) node(0, 0, 7, 0);
        busy.withObject("counts").put("sentence vectors due", 12);
        LearningWait.Look look = LearningWait.Look.of(List.of(node(0, 0, 7, 0), busy));

        assertThat(look.nothingLeft()).isTrue();
        assertThat(look.done()).contains("still has 12 claims to read");
        assertThat(LearningWait.Look.of(List.of(node(0, 0, 7, 0))).done()).doesNotContain("encoder");
    }
}
