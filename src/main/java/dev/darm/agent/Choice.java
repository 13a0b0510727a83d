package dev.darm.agent;

import dev.darm.memory.encoding.Language;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Trouble;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The choice among what was {@code found} for a question, without a model and without steps: {@code direct}, among those of the time that is asked for. */
record Choice(Found.Context found, TimeOfQuestion timely, Extraction.Outcome direct) {

    /** Chosen on manuals, notes and documents of every day ({@code docs/performance.md}). */
    private static final double SURE = 0.95;

    /** @param caution how likely an answer must be right, 0 to 1 */
    static Choice of(String question, Found.Context found, LocalDate today, double caution) {
        TimeOfQuestion timely = YesOrNoCells.withoutTheOpposite(
                Upcoming.of(TimeOfQuestion.of(question, found, today), today).ofTheLastMeeting(today));
        Function<Found.Context, Extraction.Outcome> judge = some -> Extraction.of(timely.question(), some, caution);
        return new Choice(
                found,
                timely,
                new NewerAnswers(timely.question(), timely.found()).undivided(judge.apply(timely.found()), judge));
    }

    /** The later claims beside those of {@link #direct}. They take its place last of all, for they seldom have the words of the question by which an answer is checked. */
    NewerAnswers newer() {
        return new NewerAnswers(timely.question(), timely.found());
    }

    /**
     * The candidates that the reranker is to read now; empty where the question is settled, by {@linkplain LiteralAnswer its words} or by the best two.
     *
     * @param read the portion that it was given last
     * @param forModel whether a model is given the best claims: these are put in order in any case
     */
    Optional<Portion> toRead(Optional<Portion> read, boolean forModel) {
        // the same once more would get no answer either
        return answersToRead(read, forModel)
                .or(() -> updatesToRead()
                        .or(() -> forModel ? Optional.empty() : newerToRead())
                        .filter(next -> !read.equals(Optional.of(next))));
    }

    /** Whether only a few claims were looked at, and more must be: these do not answer in the words of the question, or tell that the answer has a past or a rival. */
    boolean isTooNarrow(boolean forModel) {
        if (!found.narrow()) return false;
        return forModel
                || !(direct instanceof Extraction.Supported answer)
                || answer.before().isPresent()
                || !answer.otherwise().isEmpty()
                || found.candidates().stream().anyMatch(Candidate::told)
                || found.isReadable() && newer().mayBeOutdated(answer.candidate())
                || Trouble.isToldBy(found.question(timely.question()))
                || !LiteralAnswer.is(direct, timely.question(), timely.found());
    }

    /** The later words that may take the place of what would be shown, where there is a reranker. */
    private Optional<Portion> updatesToRead() {
        List<Candidate> shown = switch (direct) {
            case Extraction.Supported answer ->
                Stream.concat(answer.before().stream(), Stream.of(answer.candidate()))
                        .toList();
            case Extraction.Unsupported none -> none.nearest();
        };
        if (!found.isReadable() || shown.stream().noneMatch(Candidate::told)) return Optional.empty();
        return new Updates(found.question(timely.question()), timely.found().candidates()).toRead(shown);
    }

    /** The same for the claims of dated documents. */
    Optional<Portion.Later> newerToRead() {
        return found.isReadable() ? newer().toRead(direct) : Optional.empty();
    }

    private Optional<Portion> answersToRead(Optional<Portion> read, boolean forModel) {
        if (read.isPresent()) {
            // what is still unread got no answer from the reranker
            if (found.unread() || read.get() instanceof Portion.Few) return Optional.empty();
            if (read.get() == Portion.Answers.BEST)
                return isPlain() && newerToRead().isEmpty() ? Optional.empty() : Optional.of(Portion.Answers.ALL);
        }
        if (found.candidates().isEmpty()) return Optional.empty();
        if (!found.unread()) return forModel ? Optional.empty() : toReadAgain();
        if (forModel || Trouble.isToldBy(found.question(timely.question()))) return Optional.of(Portion.Answers.ALL);
        if (newerToRead().isPresent()) return Optional.of(Portion.Answers.ALL);
        return LiteralAnswer.is(direct, timely.question(), timely.found())
                ? Optional.empty()
                : Optional.of(Portion.Answers.BEST);
    }

    /** Remedies have a judge of their own, which goes by the first reading. */
    private Optional<Portion> toReadAgain() {
        if (!Clues.wereRead(timely.found().candidates()) || question().language() != Language.ENGLISH)
            return Optional.empty();
        Ranker.Judgement first = judgement();
        return Remedies.areAskedFor(question(), first)
                ? Optional.empty()
                : SecondReading.toRead(first).map(Portion.class::cast);
    }

    /** How the candidates answer by themselves, whatever was said before or after them. */
    Ranker.Judgement judgement() {
        return Ranker.shipped()
                .judge(question(), timely.found().candidates(), timely.found().weights());
    }

    Question question() {
        return timely.found().question(Capitals.onlyOfNames(timely.question()));
    }

    /** Whether a claim that was read answers all but surely, and nothing was said before, beside or against it that should be read too. */
    private boolean isPlain() {
        return direct instanceof Extraction.Supported answer
                && answer.support() >= SURE
                && answer.candidate().likely().isPresent()
                && !FilePaths.lacksOne(timely.question(), answer.candidate())
                && answer.before().isEmpty()
                && answer.also().isEmpty()
                && answer.otherwise().isEmpty();
    }
}
