package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thirteen heads with slow links: each must find the two that keep a document, and cannot ask all others in turn. */
@Tag("simulated")
class ManyHeadsSimTest {

    @Test
    void allOfADocumentIsAgreedOn() {
        FourNodes.run("thirteen-far-apart.conf", fleet -> {
            String sheds = IntStream.range(0, 10)
                    .mapToObj(shed -> "The shed S%d holds %d ladders.".formatted(shed, shed + 2))
                    .collect(Collectors.joining("\n\n"));
            FourNodes.feed(fleet, "n1", "sheds.md", sheds);

            FourNodes.pass(fleet, 25);

            assertThat(FourNodes.recall(fleet, "n7", "ladders")).hasSize(10);
        });
    }
}
