package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Reranker;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The candidates that the reranker is given, and for how long. */
class ReadingsTest {

    private static final Instant NOW = Instant.EPOCH;

    private final Readings readings = new Readings();

    private static Candidate candidate(String text, double lexical, double meaning) {
        return new Candidate(
                Tier.LTM,
                Claim.of(text),
                List.of(new SourceRef("wick.md", 1, Hash.ZERO)),
                "Oil",
                0.9,
                0,
                meaning,
                lexical,
                0.01,
                Optional.empty(),
                Standing.HELD,
                Optional.empty(),
                OptionalDouble.empty());
    }

    private List<String> begin(List<Candidate> candidates, Readings.Amount amount) {
        return ((RecallMessage.Judge) readings.begin(
                        1, Question.of("Which oil?"), new Found.Context(candidates, Map.of(), Map.of()), amount, NOW))
                .passages();
    }

    @Test
    void aLongRowKeepsTheColumnWhoseNameWasMistyped() {
        Candidate row = candidate("name: Rape oil; " + "batch: 2026 spring; ".repeat(20) + "weight: 910", 1, 0.9);
        Found.Context found = new Found.Context(List.of(row), Map.of(), Map.of("wieght", "weight"));

        RecallMessage asked = readings.begin(
                1, Question.of("What is the wieght of rape oil?"), found, new Readings.Amount(2, 5, 1), NOW);

        assertThat(((RecallMessage.Judge) asked).passages().getFirst()).endsWith("weight: 910");
    }

    private void beginWithTen() {
        begin(
                IntStream.range(0, 10)
                        .mapToObj(i -> candidate("Oil " + i, 0, 0.9 - i / 100.0))
                        .toList(),
                new Readings.Amount(2, 5, 1));
    }

    private RecallMessage judged(int passages, double likely, Instant at) {
        return readings.judged(1, Collections.nCopies(passages, likely), at).orElseThrow();
    }

    private static long read(RecallMessage reply) {
        return ((Found.Context) ((RecallMessage.Reply) reply).found())
                .candidates().stream().filter(one -> one.likely().isPresent()).count();
    }

    @Test
    void theBestByWordsGoFirstThenWhatLiesNearOrWasJustLearned() {
        assertThat(begin(
                        List.of(
                                candidate("far", 7, 0.2),
                                candidate("near", 0, 0.6),
                                candidate("just learned", 8, 0),
                                candidate("serial number", 9, 0.1),
                                candidate("another number", 8.5, 0.1)),
                        new Readings.Amount(4, 4, 1)))
                .containsExactly(
                        "wick Oil\nserial number",
                        "wick Oil\nanother number",
                        "wick Oil\njust learned",
                        "wick Oil\nnear");
    }

    @Test
    void whereNothingAnswersItReadsOnAsFarAsItMay() {
        beginWithTen();

        assertThat(judged(2, 0.1, NOW))
                .isEqualTo(new RecallMessage.Judge(
                        1, Reranker.Task.ANSWER, "Which oil?", List.of("wick Oil\nOil 2", "wick Oil\nOil 3")));
        assertThat(judged(2, 0.1, NOW)).isInstanceOf(RecallMessage.Judge.class);
        assertThat(read(judged(1, 0.1, NOW))).isEqualTo(5);
        assertThat(readings.judged(1, List.of(0.1), NOW)).isEmpty();
    }

    @Test
    void whatWasReadAtAGlanceIsNotReadAgainAndCountsTowardsTheFirstRound() {
        List<Candidate> three =
                List.of(candidate("Oil 0", 0, 0.9).likely(0.2), candidate("Oil 1", 0, 0.8), candidate("Oil 2", 0, 0.7));

        assertThat(begin(three, new Readings.Amount(2, 5, 1))).containsExactly("wick Oil\nOil 1");
        assertThat(read(readings.judged(1, List.of(), NOW).orElseThrow()))
                .as("when the reranker fails then")
                .isZero();
        assertThat(read(readings.begin(
                        2,
                        Question.of("Which oil?"),
                        new Found.Context(three.subList(0, 1), Map.of(), Map.of()),
                        Readings.Amount.FOR_AN_ANSWER,
                        NOW)))
                .isOne();
    }

    @Test
    void aSecondReadingIsKeptBesideTheFirstAndChangesNothingWhereItFails() {
        List<Candidate> two = List.of(
                candidate("Oil: Any will do.", 0, 0.9).likely(0.8),
                candidate("Take paraffin.", 0, 0.8).likely(0.6));
        Found.Context found = new Found.Context(two, Map.of(), Map.of());
        Portion again = new Portion.Again(two.reversed());

        assertThat(readings.begin(1, "Which oil does wick need?", found, again, NOW))
                .isEqualTo(new RecallMessage.Judge(
                        1,
                        Reranker.Task.SECOND_READING,
                        "Which oil does it need?",
                        List.of("Oil\nTake paraffin.", "Oil\nAny will do.")));
        assertThat(readings.judged(1, List.of(0.9, 0.1), NOW))
                .contains(new RecallMessage.Reply(
                        found.with(List.of(two.get(0).readAgain(0.1), two.get(1).readAgain(0.9)))));

        readings.begin(2, "Which oil does wick need?", found, again, NOW);
        assertThat(readings.judged(2, List.of(), NOW)).contains(new RecallMessage.Reply(found));
    }

    @Test
    void aSureAnswerEndsTheReading() {
        beginWithTen();

        assertThat(read(judged(2, 0.99, NOW))).isEqualTo(2);
    }

    @Test
    void aSlowMachineAnswersWithWhatItHasRead() {
        beginWithTen();

        assertThat(read(judged(2, 0.1, NOW.plus(Readings.PATIENCE)))).isEqualTo(2);
    }

    @Test
    void aRerankerThatFailsLaterLeavesWhatItHasSaid() {
        beginWithTen();
        judged(2, 0.1, NOW);

        assertThat(read(judged(0, 0, NOW))).isEqualTo(2);
    }
}
