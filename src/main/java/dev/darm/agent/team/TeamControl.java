package dev.darm.agent.team;

import dev.darm.model.Grade;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A team beside one agent with as many tokens, on the same tasks. In most published comparisons the one agent wins, so no team should be believed without this.
 *
 * <p>The one agent has the first role of the team and all its tools. Where one answer of it costs less than the team's, it is drawn so often as the team's tokens pay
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

    private record Pair(Examination.Mark team, Examination.Mark control) {}

    public static CompletionStage<TeamControl> of(
            Team team, List<TeamTask> tasks, Examination examination, Consumer<String> progress) {
        List<Pair> pairs = new ArrayList<>();
        List<TeamTask> unread = new ArrayList<>();
        int most = examination.workshop().settings().mostAgents();
        return Examination.inTurn(tasks, task -> examination.of(team, task).thenCompose(together -> examination
                        .of(alone(team, 1), task)
                        .thenCompose(once -> {
                            // what rounding has left over, or taken too much, is made up for by the next tasks
                            long owed = tokens(pairs, Pair::team)
                                    - tokens(pairs, Pair::control)
                                    + together.result().cost().tokens();
                            int draws = Math.clamp(
                                    once.result().cost().tokens() == 0
                                            ? 1
                                            : Math.round((double) owed
                                                    / once.result().cost().tokens()),
                                    1,
                                    most);
                            return draws == 1
                                    ? CompletableFuture.completedStage(once)
                                    : examination.of(alone(team, draws), task);
                        })
                        .thenAccept(alone -> {
                            // that says nothing of who answers better
                            if (alone.result().stop() == TeamResult.Stop.TOO_LONG
                                    && alone.result().cost().tokens() == 0) {
                                unread.add(task);
                                return;
                            }
                            pairs.add(new Pair(together, alone));
                            if (pairs.size() % 10 == 0)
                                progress.accept("compared on %d of %d tasks".formatted(pairs.size(), tasks.size()));
                        })))
                .handle((done, failure) ->
                        of(pairs, unread.size(), failure == null ? "" : Examination.halted(failure)));
    }

    private static Team alone(Team team, int draws) {
        TeamLayer first = team.layers().getFirst();
        TeamRole role = first.agents().getFirst();
        Grade grade = team.layers().stream()
                .map(TeamLayer::grade)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        TeamRole one =
                new TeamRole(role.name(), role.role(), role.prompt(), List.copyOf(team.tools()), 1, grade, draws);
        return team.with(List.of(new TeamLayer("alone", List.of(one), TeamLayer.Join.VOTE, List.of(), false)));
    }

    private static long tokens(List<Pair> pairs, Function<Pair, Examination.Mark> side) {
        return pairs.stream()
                .map(side)
                .mapToLong(mark -> mark.result().cost().tokens())
                .sum();
    }

    private static TeamControl of(List<Pair> pairs, int unread, String halted) {
        int count = pairs.size();
        double team = Examination.mean(pairs.stream().map(Pair::team).toList());
        double control = Examination.mean(pairs.stream().map(Pair::control).toList());
        double squares = pairs.stream()
                .mapToDouble(pair -> pair.team.quality() - pair.control.quality() - (team - control))
                .map(off -> off * off)
                .sum();
        double margin = count < 2 ? 1 : NORMAL_95 * Math.sqrt(squares / (count - 1) / count);
        String verdict = "no difference is shown";
        if (Math.abs(team - control) > margin) verdict = team > control ? "the team is better" : "one agent is better";
        if (count < ENOUGH) verdict += ", on fewer than the " + ENOUGH + " tasks that a verdict needs";
        if (unread > 0) verdict += "; left out as too long for one agent: " + unread;
        return new TeamControl(
                count, team, control, margin, tokens(pairs, Pair::team), tokens(pairs, Pair::control), verdict, halted);
    }
}
