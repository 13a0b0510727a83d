package dev.darm.agent.team;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.model.Budget;
import dev.darm.model.Grade;
import dev.darm.model.RecordBook;
import dev.darm.world.Stages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A team beside one agent with as many tokens, on the same tasks. In most published comparisons the one agent wins, so no team should be believed without this.
 *
 * <p>The one agent is told all roles of the team as steps of its own work. It has all their tools, and the memory of the first role that recalls. Where one answer of it costs less than the team's, it is drawn so often as the team's tokens pay
 * for, and the most frequent answer counts (self-consistency: Wang et al. 2023).
 *
 * @param tasks that both have done
 * @param team its mean quality, 0 to 1
 * @param control the same of the one agent
 * @param margin half the width of the 95 % interval of the difference, from the differences task by task; 1 for fewer than two tasks
 * @param teamTokens in all
 * @param verdict for people
 * @param halted why not all tasks were done; empty when they were
 */
public record TeamControl(
        int tasks,
        double team,
        double control,
        double margin,
        long teamTokens,
        long controlTokens,
        String verdict,
        String halted) {

    /** With fewer tasks the interval is too wide to be worth much, and the normal law too rough. */
    public static final int ENOUGH = 100;

    private static final double NORMAL_95 = 1.96;

    /** Of what n tasks have never shown, a share of up to three in n is still likely: equal differences leave an interval too. */
    private static final double UNSEEN_95 = 3;

    /** Who has this share of the other's tokens has as many. Chosen. */
    private static final double EQUAL = 0.9;

    /** Not the branch of the team itself, in which earlier builds would take each for a round of training. */
    private static final String BRANCHES = "controls/";

    private static final Logger LOG = LoggerFactory.getLogger(TeamControl.class);
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** The qualities of the team and of the one agent on one task, 0 to 1. */
    public record Scores(double team, double control) {}

    private record Pair(Examination.Mark team, Examination.Mark control) {}

    public static CompletionStage<TeamControl> of(
            Team team, List<TeamTask> tasks, Examination examination, Consumer<String> progress) {
        List<Pair> pairs = new ArrayList<>();
        return Examination.inTurn(
                        tasks,
                        task -> examination.of(team, task).thenCompose(together -> {
                            // what rounding has left over, or taken too much, is made up for by the next tasks
                            long tokens = tokens(pairs, Pair::team)
                                    - tokens(pairs, Pair::control)
                                    + together.result().cost().tokens();
                            return alone(
                                            team,
                                            tokens,
                                            examination.workshop(),
                                            one -> asFarAsItFits(one, together, examination),
                                            Examination.Mark::result)
                                    .thenAccept(alone -> {
                                        pairs.add(new Pair(together, alone));
                                        if (pairs.size() % 10 == 0)
                                            progress.accept(
                                                    "compared on %d of %d tasks".formatted(pairs.size(), tasks.size()));
                                    });
                        }))
                .handle((done, failure) -> of(pairs, failure == null ? "" : Examination.halted(failure)));
    }

    /** Of a task that the team has split and no model can read whole, the one agent reads the first piece, as a single model would be given it. */
    private static CompletionStage<Examination.Mark> asFarAsItFits(
            Team one, Examination.Mark together, Examination examination) {
        TeamTask task = together.task();
        return examination.of(one, task).thenCompose(whole -> {
            if (!isUnread(whole) || isUnread(together)) return CompletableFuture.completedStage(whole);
            List<String> pieces =
                    TaskPieces.of(task.task(), together.result().capacity()).pieces();
            return pieces.size() > 1
                    ? examination.of(one, new TeamTask(pieces.getFirst(), task.answer(), task.exact()))
                    : CompletableFuture.completedStage(whole);
        });
    }

    private static boolean isUnread(Examination.Mark mark) {
        return mark.result().stop() == TeamResult.Stop.TOO_LONG
                && mark.result().cost().tokens() == 0;
    }

    /**
     * Has the one agent of {@code team} do a task, so often as {@code tokens} pay for.
     *
     * @param run has a team do that task
     */
    public static <T> CompletionStage<T> alone(
            Team team,
            long tokens,
            Workshop workshop,
            Function<Team, CompletionStage<T>> run,
            Function<T, TeamResult> result) {
        return run.apply(alone(team, 1)).thenCompose(once -> {
            long each = result.apply(once).cost().tokens();
            int most = Math.max(
                    1,
                    Math.min(workshop.settings().mostAgents(), workshop.places().share()));
            int paid = each == 0 ? 1 : Math.clamp(Math.round((double) tokens / each), 1, most);
            // of two answers the first would always win
            int draws = paid != 2 ? paid : tokens >= 2 * each && most > 2 ? 3 : 1;
            return draws == 1 ? CompletableFuture.completedStage(once) : run.apply(alone(team, draws));
        });
    }

    /** Its calls are not those of the team: it is to have as many tokens, however small its calls are. */
    private static Team alone(Team team, int draws) {
        TeamRole role = team.layers().getFirst().agents().getFirst();
        Grade grade = team.layers().stream()
                .map(TeamLayer::grade)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        TeamRole one = new TeamRole(
                role.name(), role.role(), steps(team), List.copyOf(team.tools()), 1, grade, draws, team.memory());
        Budget own = team.budget();
        return new Team(
                team.name(),
                new Budget(
                        own.tokens(),
                        (int) Math.min(Integer.MAX_VALUE, (long) draws * own.calls()),
                        own.joules(),
                        own.time()),
                List.of(new TeamLayer("alone", List.of(one), List.of(), false)),
                false);
    }

    /** With its first role alone it might never be told to answer. */
    private static String steps(Team team) {
        List<String> later = team.roles()
                .map(role -> ("- as " + role.role() + ". " + role.prompt()).strip())
                .distinct()
                .skip(1)
                .toList();
        String first = team.roles().findFirst().orElseThrow().prompt();
        return later.isEmpty()
                ? first
                : first
                        + "\nYou have no colleagues. So go on yourself, on what you have written, and then answer the task:\n"
                        + String.join("\n", later);
    }

    /**
     * Stores it for all nodes as the control of {@code of}, whichever way it fell; one of no task is none. Never fails, for it took hours to find.
     *
     * @param warn is told where it could not be stored
     */
    public CompletionStage<TeamControl> publish(RecordBook book, Team of, Consumer<String> warn) {
        if (tasks == 0) return CompletableFuture.completedStage(this);
        ObjectNode record =
                JSON.createObjectNode().put("state", TeamHistory.state(of)).putPOJO("control", this);
        return book.append(BRANCHES + of.name(), record.toString()).handle((done, failure) -> {
            if (failure != null) warn.accept("the control is not kept: " + Stages.words(failure));
            return this;
        });
    }

    /** Gives for each version of the team {@code name} the latest control of its layers, unless that has too few tasks for a verdict and an earlier one has more. */
    public static CompletionStage<Function<Team, Optional<TeamControl>>> published(RecordBook book, String name) {
        return book.read(BRANCHES + name).thenApply(records -> {
            Map<String, TeamControl> controls = new HashMap<>();
            for (RecordBook.Written record : records)
                try {
                    JsonNode said = JSON.readTree(record.text());
                    controls.merge(
                            said.path("state").asText(),
                            JSON.treeToValue(said.withObject("control"), TeamControl.class),
                            (before, later) -> later.tasks < Math.min(ENOUGH, before.tasks) ? before : later);
                } catch (JsonProcessingException | UnsupportedOperationException e) {
                    LOG.warn(
                            "the record {} of {} is no control of the team {}: {}",
                            record.id(),
                            record.author(),
                            name,
                            e.getMessage());
                }
            return team -> Optional.ofNullable(controls.get(TeamHistory.state(team)));
        });
    }

    /** In one line. */
    public String words() {
        return String.format(
                Locale.ROOT,
                "on %d %s: the team %.2f with %,d tokens, one agent %.2f with %,d; the difference is %+.2f ± %.2f (95 %%): %s",
                tasks,
                tasks == 1 ? "task" : "tasks",
                team,
                teamTokens,
                control,
                controlTokens,
                team - control,
                margin,
                verdict);
    }

    private static long tokens(List<Pair> pairs, Function<Pair, Examination.Mark> side) {
        return pairs.stream()
                .map(side)
                .mapToLong(mark -> mark.result().cost().tokens())
                .sum();
    }

    private static TeamControl of(List<Pair> all, String halted) {
        // that says nothing of who answers better
        List<Pair> pairs = all.stream().filter(pair -> !isUnread(pair.control)).toList();
        int unread = all.size() - pairs.size();
        long cut = pairs.stream()
                .filter(pair -> !pair.control.task().equals(pair.team.task()))
                .count();
        String remarks = (cut > 0 ? "; tasks of which one agent could read only the beginning: " + cut : "")
                + (unread > 0 ? "; left out as too long for one agent: " + unread : "");
        return ofScores(
                pairs.stream()
                        .map(pair -> new Scores(pair.team.quality(), pair.control.quality()))
                        .toList(),
                tokens(pairs, Pair::team),
                tokens(pairs, Pair::control),
                remarks,
                halted);
    }

    /**
     * The comparison of tasks that have been judged, by whomever.
     *
     * @param remarks end the verdict
     */
    public static TeamControl ofScores(
            List<Scores> pairs, long teamTokens, long controlTokens, String remarks, String halted) {
        int count = pairs.size();
        double team = pairs.stream().mapToDouble(Scores::team).average().orElse(0);
        double control = pairs.stream().mapToDouble(Scores::control).average().orElse(0);
        double squares = pairs.stream()
                .mapToDouble(pair -> pair.team - pair.control - (team - control))
                .map(off -> off * off)
                .sum();
        double margin = count < 2
                ? 1
                : Math.min(1, Math.max(UNSEEN_95 / count, NORMAL_95 * Math.sqrt(squares / (count - 1) / count)));
        String verdict = "no difference is shown";
        if (team - control > margin)
            verdict = controlTokens < EQUAL * teamTokens
                    ? "no verdict, for one agent could not use as many tokens"
                    : "the team is better";
        if (control - team > margin)
            verdict = teamTokens < EQUAL * controlTokens
                    ? "one agent is better, with more tokens"
                    : "one agent is better";
        if (count < ENOUGH) verdict += ", on fewer than the " + ENOUGH + " tasks that a verdict needs";
        return new TeamControl(count, team, control, margin, teamTokens, controlTokens, verdict + remarks, halted);
    }
}
