package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnswerIdsTest {

    @Test
    void noIdOfAnEarlierStartComesAgain() {
        Stream<String> ids = IntStream.range(0, 20)
                .mapToObj(start -> new AnswerIds("n-a0", Instant.EPOCH.plusMillis(start)))
                .flatMap(start -> Stream.generate(start::next).limit(500));

        assertThat(ids).doesNotHaveDuplicates().allMatch(id -> id.matches("n-a0-[0-9a-z]{6}"));
    }
}
