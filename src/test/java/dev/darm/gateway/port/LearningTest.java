package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort.LearningView;
import dev.darm.memory.recall.MeaningGap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearningTest {

    @Test
    void anAbstentionSaysWhatMayYetChangeIt() {
        assertThat(Learning.reason("Memory holds nothing on this", new LearningView(1, 0, null)))
                .isEqualTo("Memory holds nothing on this. The nodes are still learning: 1 document to read. Ask again"
                        + " later.");
        assertThat(Learning.reason("Memory holds nothing on this.", new LearningView(0, 1200, 200L)))
                .isEqualTo("Memory holds nothing on this. The nodes are still learning: 1,200 claims to agree on."
                        + " Ask again in about 4 min.");
        assertThat(Learning.reason("Memory holds nothing on this", Learning.NOTHING))
                .isEqualTo("Memory holds nothing on this");
    }

    @ParameterizedTest
    @CsvSource({"0, about 1 s", "90, about 90 s", "91, about 2 min", "5400, about 90 min", "5401, about 2 h"})
    void aTimeIsRoughAndRoundedUp(long seconds, String words) {
        assertThat(Learning.about(seconds)).isEqualTo(words);
    }

    @Test
    void aSearchTellsOfSentenceVectorsThatAreDueAndOfAnEncoderThatIsGone() {
        Learning.Pending due = new Learning.Pending(Learning.NOTHING, new MeaningGap(false, 1200, false));
        Learning.Pending gone = new Learning.Pending(new LearningView(1, 0, null), new MeaningGap(true, 0, true));

        assertThat(due.behind("Memory holds nothing on this"))
                .startsWith(
                        "Memory holds nothing on this. Ask again later: the sentence encoder still has 1,200 claims");
        assertThat(due.note()).startsWith("Ask again later");
        assertThat(gone.note()).contains("the sentence encoder does not answer", "1 document to read");
        assertThat(gone.behind("Not sure.")).doesNotContain("encoder");
        assertThat(Learning.Pending.despiteAFind(due.gap()).note()).isNull();
        assertThat(Learning.Pending.despiteAFind(gone.gap()).note()).contains("does not answer");
    }
}
