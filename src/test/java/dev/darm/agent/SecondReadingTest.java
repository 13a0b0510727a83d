package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Tier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which claims are read a second time, and what comes of it. */
class SecondReadingTest {

    private static final Question ASKED = Question.of("How long is the pause?");
    private static final Candidate NAMES_IT = read("wick.md", "The pause is the time between two trimmings.");
    private static final Candidate TELLS_IT = read("wick.md", "It is ten seconds unless another is given.");
    private static final Candidate ELSEWHERE = read("kiln.md", "The pause is a minute.");

    private static Candidate read(String uri, String text) {
        return Bench.likely(Corpus.candidate(Tier.LTM, "Pause", text, new SourceRef(uri, 1, Hash.ZERO)), 0.9);
    }

    /** Of claims with equal scores. */
    private static Ranker.Judgement judged(double answers, List<Candidate> nearest) {
        return new Ranker.Judgement(
                nearest.stream().map(one -> new Ranker.Ranked(one, 1)).toList(), nearest, answers, 0.9, 0, false);
    }

    private static List<Candidate> again(double first, double second) {
        List<Candidate> both = List.of(NAMES_IT, TELLS_IT);
        return new Portion.Again(both)
                .read(new Found.Context(both, Map.of(), Map.of()), List.of(first, second))
                .candidates();
    }

    @Test
    void onlyWhatLeavesDoubtIsReadAgainOnceAndOnlyInTheDocumentOfTheBest() {
        List<Candidate> nearest = List.of(NAMES_IT, ELSEWHERE, TELLS_IT);

        assertThat(SecondReading.toRead(judged(0.6, nearest))).contains(new Portion.Again(List.of(NAMES_IT, TELLS_IT)));
        assertThat(SecondReading.toRead(judged(0.99, nearest))).isEmpty();
        assertThat(SecondReading.toRead(judged(Ranker.DOUBTFUL, nearest))).isEmpty();
        assertThat(SecondReading.toRead(judged(0.6, again(0.5, 0.5)))).isEmpty();
        assertThat(SecondReading.toRead(judged(0, List.of()))).isEmpty();
    }

    @Test
    void itMayConfirmTheFirstOrPutAnotherInItsPlace() {
        SecondReading.Verdict confirmed = SecondReading.of(ASKED, judged(0.6, again(0.99, 0.05)), any -> true)
                .orElseThrow();
        SecondReading.Verdict replaced = SecondReading.of(ASKED, judged(0.6, again(0.05, 0.99)), any -> true)
                .orElseThrow();

        assertThat(confirmed.best().claim()).isEqualTo(NAMES_IT.claim());
        assertThat(confirmed.answers()).isGreaterThan(0.7);
        assertThat(replaced.best().claim()).isEqualTo(TELLS_IT.claim());
    }

    @Test
    void whatItRejectsStaysRejectedWhereTheBetterOneMayNotAnswer() {
        SecondReading.Verdict verdict = SecondReading.of(
                        ASKED,
                        judged(0.9, again(0.05, 0.99)),
                        one -> one.claim().equals(NAMES_IT.claim()))
                .orElseThrow();

        assertThat(verdict.best().claim()).isEqualTo(NAMES_IT.claim());
        assertThat(verdict.answers()).isLessThan(0.5);
    }

    @Test
    void whatItRejectsGainsNothingByHavingNoRival() {
        Candidate alone = again(0.05, 0.05).getFirst();
        Ranker.Judgement first =
                new Ranker.Judgement(List.of(new Ranker.Ranked(alone, 5)), List.of(alone), 0.6, 0.9, 0, false);

        assertThat(SecondReading.of(ASKED, first, any -> true).orElseThrow().answers())
                .isEqualTo(0.6);
    }

    @Test
    void ofTwoThatReadAlikeTheOneBesideTheWordsOfTheQuestionAnswers() {
        Candidate queries = inEntry("-q", "The default is 3.");
        Candidate hops = inEntry("-m", "The default is 30.");
        List<Candidate> rivals = List.of(queries, hops);
        List<Candidate> read = new Portion.Again(rivals)
                .read(new Found.Context(rivals, Map.of(), Map.of()), List.of(0.8, 0.8))
                .candidates();
        List<Ranker.Ranked> all = Stream.concat(
                        read.stream(),
                        Stream.of(
                                inEntry("-q", "Sets the number of probes."),
                                inEntry("-m", "Sets the maximum number of hops.")))
                .map(one -> new Ranker.Ranked(one, 1))
                .toList();

        SecondReading.Verdict verdict = SecondReading.of(
                        Question.of("What is the default maximum of hops?"),
                        new Ranker.Judgement(all, read, 0.6, 0.9, 0, false),
                        any -> true)
                .orElseThrow();

        assertThat(verdict.best().claim()).isEqualTo(hops.claim());
    }

    private static Candidate inEntry(String option, String text) {
        return Bench.likely(
                Corpus.candidate(Tier.LTM, option, text, new SourceRef("trace.md", 1, Hash.of(option))), 0.9);
    }

    @Test
    void withoutOneThereIsNoVerdict() {
        assertThat(SecondReading.of(ASKED, judged(0.6, List.of(NAMES_IT, TELLS_IT)), any -> true))
                .isEmpty();
    }
}
