package dev.darm.agent.team;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rule by which training adds a layer (DARM-ANN 3.0 §5.1): only where quality is low and varies much. A team that is always wrong needs another prompt or model; one
 * that is sometimes right may gain by a second look.
 */
final class LayerSpawning {

    private static final TeamRole REVIEWER = TeamRole.of(
            "reviewer",
            "a careful reviewer",
            "Check the answer of your colleagues against the task, step by step. Keep it where it holds, and correct it where it does not.");

    /** The verdict on a team. */
    sealed interface Verdict {}

    record NotNeeded() implements Verdict {}

    record Refused(String why) implements Verdict {}

    record Spawn(Team team) implements Verdict {}

    private LayerSpawning() {}

    /** @param roundsSince the last try; any large number where there was none */
    static Verdict of(Team team, double[] qualities, int roundsSince, Workshop workshop) {
        double mean = Arrays.stream(qualities).average().orElse(1);
        double variance = Arrays.stream(qualities)
                .map(quality -> (quality - mean) * (quality - mean))
                .average()
                .orElse(0);
        TeamSettings.Training rules = workshop.settings().training();
        if (mean >= rules.spawnBelow() || variance <= rules.spawnAbove() || roundsSince < rules.coolDown())
            return new NotNeeded();
        String name = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> "review-" + number)
                .filter(free ->
                        team.layers().stream().noneMatch(layer -> layer.name().equals(free)))
                .findFirst()
                .orElseThrow();
        TeamRole reviewer = REVIEWER.with(
                        REVIEWER.role(),
                        REVIEWER.prompt(),
                        team.tools().stream()
                                .filter(Critique.HARMLESS::contains)
                                .toList())
                .limitedLike(REVIEWER, team);
        TeamLayer added = new TeamLayer(
                name,
                List.of(reviewer.atLeast(team.layers().getLast().grade())),
                List.of(team.layers().getLast().name()),
                true);
        Team grown = team.with(
                Stream.concat(team.layers().stream(), Stream.of(added)).toList());
        return workshop.refuses(grown).<Verdict>map(Refused::new).orElse(new Spawn(grown));
    }

    /** The layer that {@code round} tries to do without: each in turn of those that training added, the last first. */
    static Optional<TeamLayer> onTrial(Team team, int round) {
        List<TeamLayer> added = team.layers().reversed().stream()
                .filter(layer -> layer.spawned() && layer.reads().size() == 1)
                .toList();
        return added.isEmpty() ? Optional.empty() : Optional.of(added.get(round % added.size()));
    }

    /** The team without {@code gone}; who read that reads what it has read. */
    static Team without(Team team, TeamLayer gone) {
        return team.with(team.layers().stream()
                .filter(layer -> !layer.equals(gone))
                .map(layer -> layer.without(gone))
                .toList());
    }
}
