package dev.darm.memory.recall;

import dev.darm.memory.encoding.Gloss;
import dev.darm.memory.encoding.Reranker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The finds that wait for the reranker: it reads the first candidates by {@link ScoreFusion}, and says how likely each answers. Where too few
 * probably do, it reads on.
 */
final class Readings {

    /**
     * How many candidates are read; each costs some milliseconds.
     *
     * @param together at one time
     * @param most in all
     * @param enough how many that probably answer make it stop before that
     */
    record Amount(int together, int most, int enough) {

        /** Chosen on manuals: the answer is among the first 8 for 83 % of the questions, among 24 for 92 %. */
        static final Amount FOR_AN_ANSWER = new Amount(Portion.Answers.ALL.round(), 24, 1);

        /** Chosen on manuals, notes and documents of every day: one alone gave more wrong answers, three no more right ones. */
        static final Amount AT_A_GLANCE = new Amount(Portion.Answers.BEST.round(), Portion.Answers.BEST.round(), 1);

        /** For one who wants to see what memory holds. Chosen on long conversations. */
        static final Amount TO_SHOW = new Amount(16, 32, 5);

        static Amount of(Portion.Answers portion) {
            return portion == Portion.Answers.BEST ? AT_A_GLANCE : FOR_AN_ANSWER;
        }
    }

    /** A candidate that answers so likely counts towards enough. Chosen: behind a likelier one, as many answers were lost as won. */
    private static final double SURE = 0.7;

    /** After so long no more are read, so that a slow machine answers in time. */
    static final Duration PATIENCE = Duration.ofSeconds(1);

    /**
     * @param spelt the question as the reranker is given it
     * @param places of the candidates that are not judged yet, in the order in which they are read
     */
    private record Waiting(
            Question question, String spelt, Found.Context found, List<Integer> places, Amount amount, Instant since) {

        private int read() {
            return (int) found.candidates().stream()
                    .filter(one -> one.likely().isPresent())
                    .count();
        }

        List<Integer> next() {
            return places.subList(0, Math.min(amount.together() - read() % amount.together(), places.size()));
        }

        /** The find where the reranker fails: a glance that did not settle the question counts for nothing, so that no cache learns from it. */
        Found.Context withWholeRounds() {
            return read() >= amount.together()
                    ? found
                    : found.with(
                            found.candidates().stream().map(Candidate::unread).toList());
        }
    }

    private record Compared(Found.Context found, Portion.Few few) {}

    private final Map<Long, Waiting> waiting = new TreeMap<>();
    private final Map<Long, Compared> compared = new TreeMap<>();

    /** Has the reranker read {@code portion} of what was found for {@code question}. */
    RecallMessage begin(long ticket, String question, Found.Context found, Portion portion, Instant now) {
        return switch (portion) {
            case Portion.Answers some -> {
                List<Integer> order = ScoreFusion.toAnswer(found.question(question), found.candidates());
                yield begin(ticket, Question.of(question), found, order, Amount.of(some), now);
            }
            case Portion.Again again -> {
                compared.put(ticket, new Compared(found, again));
                Question asked = found.question(question);
                yield new RecallMessage.Judge(
                        ticket,
                        Reranker.Task.SECOND_READING,
                        Excerpt.withinDocument(
                                Excerpt.dated(found.spelt(question), asked),
                                again.best().getFirst().sources().getFirst().uri()),
                        again.best().stream()
                                .map(one -> Excerpt.close(one, asked))
                                .toList());
            }
            case Portion.Later later -> {
                compared.put(ticket, new Compared(found, later));
                yield later.earlier().told()
                        ? new RecallMessage.Judge(
                                ticket,
                                Reranker.Task.UPDATE,
                                later.earlier().claim().text(),
                                later.claims().stream()
                                        .map(one -> one.claim().text())
                                        .toList())
                        : newerAnswers(ticket, Question.of(found.spelt(question)), later);
            }
        };
    }

    private static RecallMessage newerAnswers(long ticket, Question asked, Portion.Later later) {
        String earlier = Excerpt.undated(later.earlier(), asked).stripLeading().replace("\n", ": ");
        return new RecallMessage.Judge(
                ticket,
                Reranker.Task.NEWER_ANSWER,
                asked.glossed().text() + " " + earlier,
                later.claims().stream().map(one -> Excerpt.undated(one, asked)).toList());
    }

    /** Has the reranker read the best for {@code question}: a {@link RecallMessage.Judge}, or the {@link RecallMessage.Reply} where it has read them all before. */
    RecallMessage begin(long ticket, Question question, Found.Context found, Amount amount, Instant now) {
        return begin(ticket, question, found, ScoreFusion.toShow(found.candidates()), amount, now);
    }

    private RecallMessage begin(
            long ticket, Question question, Found.Context found, List<Integer> order, Amount amount, Instant now) {
        List<Candidate> candidates = found.candidates();
        List<Integer> places = Stream.concat(
                        ManualEntry.beginning(question, candidates).stream().map(candidates::indexOf), order.stream())
                .distinct()
                .limit(amount.most())
                .filter(place -> candidates.get(place).likely().isEmpty())
                .toList();
        if (places.isEmpty()) return new RecallMessage.Reply(found);
        return ask(
                ticket,
                new Waiting(
                        question,
                        Gloss.of(Excerpt.dated(found.spelt(question.text()), question), question.language()),
                        found,
                        places,
                        amount,
                        now));
    }

    private RecallMessage.Judge ask(long ticket, Waiting reading) {
        waiting.put(ticket, reading);
        // else a long row would lose the very column whose name was mistyped
        Question meant = reading.found.question(reading.question.text());
        return new RecallMessage.Judge(
                ticket,
                reading.question.reader(),
                reading.spelt,
                reading.next().stream()
                        .map(place -> Excerpt.of(reading.found.candidates().get(place), meant))
                        .toList());
    }

    /**
     * Takes in what the reranker said; the find stays as it was when it said nothing.
     *
     * @return a {@link RecallMessage.Judge} for more, or the {@link RecallMessage.Reply}; empty when nothing waits
     */
    Optional<RecallMessage> judged(long ticket, List<Double> likely, Instant now) {
        Compared pairs = compared.remove(ticket);
        if (pairs != null) return Optional.of(new RecallMessage.Reply(pairs.few.read(pairs.found, likely)));
        Waiting read = waiting.remove(ticket);
        if (read == null) return Optional.empty();
        if (likely.size() != read.next().size()) return Optional.of(new RecallMessage.Reply(read.withWholeRounds()));
        List<Candidate> candidates = new ArrayList<>(read.found.candidates());
        for (int i = 0; i < likely.size(); i++)
            candidates.set(
                    read.places.get(i), candidates.get(read.places.get(i)).likely(likely.get(i)));
        Found.Context found = read.found.read(candidates);
        List<Integer> rest = read.places.subList(likely.size(), read.places.size());
        boolean enough = rest.isEmpty()
                || candidates.stream()
                                .filter(one -> one.likely().orElse(0) >= SURE)
                                .count()
                        >= read.amount.enough()
                || Duration.between(read.since, now).abs().compareTo(PATIENCE) >= 0;
        return Optional.of(
                enough
                        ? new RecallMessage.Reply(found)
                        : ask(ticket, new Waiting(read.question, read.spelt, found, rest, read.amount, read.since)));
    }
}
