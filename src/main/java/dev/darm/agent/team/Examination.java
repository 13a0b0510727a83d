package dev.darm.agent.team;

import dev.darm.model.Budget;
import dev.darm.model.Cost;
import dev.darm.model.Grade;
import dev.darm.model.ModelFailed;
import dev.darm.model.ModelRequest;
import dev.darm.model.Prompt;
import dev.darm.model.Purse;
import dev.darm.settings.Checked;
import dev.darm.world.EnergyUse;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs of teams on tasks with the quality of each, one after the other and all from one budget. One caller at a time. */
public final class Examination {

    /** Words may follow a number with decimals, which may begin with its point; behind a whole one they could make it the mark of an item. */
    private static final Pattern NUMBER =
            Pattern.compile("[^\\d-]{0,20}?(-?(?:\\d{1,9}(?:\\.\\d{1,9})?|(?<![\\p{L}.])\\.\\d{1,9}))"
                    + "(?:\\W{0,4}|(?<=\\.\\d{1,9})\\W\\D*)");

    private static final int VERDICT_TOKENS = 32;

    /** A verifier reads so many characters for each token of its context, which leaves room for text that takes more tokens than English. Chosen. */
    private static final int CHARS_OF_CONTEXT = 2;

    /** The beginning of the reason of a halt for which no model replied. */
    public static final String NO_MODEL = "no model replied: ";

    /** The same of a halt for which the verifier gave no quality. */
    public static final String NO_VERDICT = "the verifier said ";

    /** One reply that is lost or late does not end the work of hours. */
    private static final int TRIES = 3;

    /** The work cannot go on; what was kept until then stays. */
    static final class Halt extends RuntimeException {

        private static final long serialVersionUID = 1;

        Halt(String why) {
            super(why, null, false, false);
        }
    }

    /** @param quality 0 to 1 */
    record Mark(TeamTask task, TeamResult result, double quality) {}

    private final TeamRunner runner;
    private final Workshop workshop;
    private final Budget budget;
    private final Cancellation cancellation;
    private final long begun;
    private Cost spent = Cost.NONE;

    public Examination(TeamRunner runner, Workshop workshop, Budget budget, Cancellation cancellation) {
        this.cancellation = cancellation;
        this.runner = runner;
        this.workshop = workshop;
        this.budget = budget;
        this.begun = workshop.world().nanoTime();
    }

    Workshop workshop() {
        return workshop;
    }

    Cost spent() {
        return spent;
    }

    private Budget left() {
        return budget.less(spent, Duration.ofNanos(workshop.world().nanoTime() - begun));
    }

    /** All that is left of the budget, for calls beside the runs of teams; {@link #settle} must follow. */
    Purse purse() {
        return new Purse(left(), workshop.world()::nanoTime);
    }

    void settle(Purse purse) {
        spent = spent.plus(purse.spent());
    }

    boolean isCancelled() {
        return cancellation.isCancelled();
    }

    /** Throws {@link Halt} where the battery is too low. */
    void requirePower() {
        if (!workshop.world().affords(EnergyUse.BACKGROUND))
            throw new Halt("the battery is too low for work that nobody waits for");
    }

    /** Has {@code step} done for each of {@code all} in turn. */
    static <T> CompletionStage<Void> inTurn(List<T> all, Function<T, CompletionStage<?>> step) {
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (T one : all) done = done.thenCompose(before -> step.apply(one).thenAccept(any -> {}));
        return done;
    }

    static double mean(List<Mark> marks) {
        return marks.stream().mapToDouble(Mark::quality).average().orElse(0);
    }

    CompletionStage<List<Mark>> of(Team team, List<TeamTask> tasks) {
        List<Mark> marks = new ArrayList<>();
        return inTurn(tasks, task -> of(team, task).thenAccept(marks::add)).thenApply(done -> marks);
    }

    /** A run that this budget cut short, or that found no model, says nothing of its team: the stage fails with {@link Halt}. */
    CompletionStage<Mark> of(Team team, TeamTask task) {
        return of(team, task, TRIES);
    }

    private CompletionStage<Mark> of(Team team, TeamTask task, int tries) {
        Budget left = left();
        return runner.run(
                        team,
                        new Errand(task.task(), TeamTool.Client.of(team.speaker()), ModelRequest.USUAL, left, true),
                        cancellation,
                        line -> {})
                .thenCompose(result -> {
                    spent = spent.plus(result.cost());
                    if (result.stop() == TeamResult.Stop.NO_ROOM
                            && left().time().isPositive()) return room().thenCompose(freed -> of(team, task, tries));
                    // a vote that lacks voices would make any later version seem better
                    if ((result.stop() == TeamResult.Stop.NO_MODEL
                                    || result.stop() == TeamResult.Stop.DONE && result.lost() > 0)
                            && tries > 1)
                        return pause(TRIES - tries + 1).thenCompose(over -> of(team, task, tries - 1));
                    boolean ours = switch (result.stop()) {
                        case DONE -> {
                            if (result.lost() > 0) throw new Halt(NO_MODEL + result.why());
                            yield false;
                        }
                        case CACHED, TOO_LONG -> false;
                        case NO_ROOM, NODE_LOST -> throw new Halt(result.why());
                        case NO_MODEL -> throw new Halt(NO_MODEL + result.why());
                        case CANCELLED -> throw new Halt(Cancellation.WHY);
                        case TOKENS -> left.tokens() < team.budget().tokens();
                        case CALLS -> left.calls() < team.budget().calls();
                        case JOULES -> left.joules() < team.budget().joules();
                        case TIME -> left.time().compareTo(team.budget().time()) < 0;
                    };
                    if (ours) throw new Halt("the budget of " + Checked.word(result.stop()) + " was met");
                    return quality(task, result).thenApply(quality -> new Mark(task, result, quality));
                });
    }

    /** Gives a server that has failed so many times in a row the time to start again, as far as the budget has it. A cancellation ends it. */
    CompletionStage<Boolean> pause(int failures) {
        Duration time = Collections.min(List.of(
                workshop.settings().training().pause().multipliedBy((long) failures * failures), left().time()));
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        if (time.isPositive() && cancellation.listen(() -> over.complete(false)))
            runner.after(time, () -> over.complete(true));
        else over.complete(false);
        return over;
    }

    /** Ends when another run does, which its own budget sees to, or this work is cancelled. */
    private CompletionStage<Boolean> room() {
        CompletableFuture<Boolean> freed = new CompletableFuture<>();
        if (cancellation.listen(() -> freed.complete(false))) workshop.places().whenFreed(() -> freed.complete(true));
        else freed.complete(false);
        return freed;
    }

    private CompletionStage<Double> quality(TeamTask task, TeamResult result) {
        if (!task.answer().isEmpty()) return CompletableFuture.completedStage(task.quality(result.answer()));
        if (result.answer().isEmpty()) return CompletableFuture.completedStage(0.0);
        int chars = CHARS_OF_CONTEXT * workshop.longestContext();
        String answer = ends(result.answer(), chars / 2);
        Prompt prompt = new Prompt(
                "You are a verifier. Say how well the answer does what the task asks, by one number from 0 to 1 and nothing else.",
                "The task: " + ends(task.task(), chars - answer.length()) + "\nThe answer: " + answer);
        return ask(prompt, task.task(), VERDICT_TOKENS, reply -> verdict(reply).isPresent())
                .thenApply(reply -> verdict(reply)
                        .orElseThrow(() -> new Halt(
                                NO_VERDICT + "“" + Critique.brief(reply) + "”; expected a quality from 0 to 1")));
    }

    /** Of a text of more than {@code chars} its beginning and its end, for either may say what is wanted. */
    private static String ends(String text, int chars) {
        if (text.length() <= chars) return text;
        return text.substring(0, chars / 2) + "\n[" + (text.length() - chars) + " characters are left out]\n"
                + text.substring(text.length() - chars / 2);
    }

    private static Optional<Double> verdict(String reply) {
        Matcher number = NUMBER.matcher(reply);
        return number.matches()
                ? Optional.of(Double.parseDouble(number.group(1))).filter(quality -> quality >= 0 && quality <= 1)
                : Optional.empty();
    }

    /** Tells the router what no gate can: whether the models of the last layer were right. Not before all is measured. */
    void teachRouter(Mark mark) {
        if (mark.result.stop() != TeamResult.Stop.DONE || mark.task.answer().isEmpty()) return;
        for (Contribution one : mark.result.layers().getLast().answers())
            workshop.router()
                    .learn(one.model(), mark.task.question(), ModelRequest.USUAL, mark.task.outcome(one.answer()));
    }

    /** Asks a critic or verifier: a medium model at least (DARM-ANN 3.0 §5.2), or the largest that the fleet has. An answer that is blank or cut off is empty. */
    CompletionStage<String> ask(Prompt prompt, String question, int tokens, Predicate<String> good) {
        return ask(prompt, question, tokens, good, TRIES);
    }

    private CompletionStage<String> ask(Prompt prompt, String question, int tokens, Predicate<String> good, int tries) {
        if (cancellation.isCancelled()) return CompletableFuture.failedStage(new Halt(Cancellation.WHY));
        Grade largest = workshop.largest().orElse(Grade.TINY);
        Purse purse = purse();
        return workshop.router()
                .generate(new ModelRequest(
                        prompt,
                        question,
                        1,
                        Collections.min(List.of(Grade.MEDIUM, largest)),
                        tokens,
                        purse,
                        reply -> good.test(reply.text()),
                        true))
                .handle((reply, failure) -> {
                    settle(purse);
                    if (reply != null) return CompletableFuture.completedStage(reply.text());
                    ModelFailed failed = ModelFailed.in(failure);
                    if (failed.kind() == ModelFailed.Kind.EMPTY) return CompletableFuture.completedStage("");
                    if (failed.limit().isPresent()) throw new Halt(Stages.words(failure));
                    if (tries == 1) throw new Halt(NO_MODEL + Stages.words(failure));
                    return pause(TRIES - tries + 1).thenCompose(over -> ask(prompt, question, tokens, good, tries - 1));
                })
                .thenCompose(reply -> reply);
    }

    /** The reason of a {@link Halt}; any other failure is thrown on. */
    static String halted(Throwable failure) {
        if (failure instanceof Halt || failure.getCause() instanceof Halt) return Stages.words(failure);
        throw failure instanceof CompletionException handed ? handed : new CompletionException(failure);
    }
}
