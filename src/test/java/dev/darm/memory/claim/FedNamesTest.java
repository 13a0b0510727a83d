package dev.darm.memory.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FedNamesTest {

    @Test
    void manyFilesAreCoveredByFewNames() {
        List<String> files = IntStream.range(0, 5_000)
                .mapToObj(i -> (i % 2 == 0 ? "notes/" : "/mail/") + i + ".md")
                .toList();

        FedNames fed = FedNames.of(files);

        assertThat(files).allMatch(fed::covers).allMatch(file -> fed.covers(Document.part(file, 2)));
        assertThat(fed.covers("docs/1.md")).isFalse();
    }

    @Test
    void theWordsOfAgentsAreNeverCovered() {
        assertThat(new FedNames(List.of("a")).covers("agent:ada/-/-/1")).isFalse();
    }
}
