package dev.darm.gateway.port;

import dev.darm.gateway.port.VitalsKeeper.Moment;
import dev.darm.world.Power;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The energy that a fleet uses, all of it, whatever it does meanwhile.
 *
 * @param joulesADay at the pace of the last day, or of as much of it as the node that tells this remembers of itself
 * @param joulesAnAnswer that was given in that time; null when none was
 * @param joulesAClaim that long-term memory took up in that time; null when it took up none
 * @param without nodes whose watts nothing measures, or that were away for a while: theirs are missing in these figures
 */
public record EnergyView(
        long joulesADay,
        @Nullable Long joulesAnAnswer,
        @Nullable Long joulesAClaim,
        List<String> without) {

    /** Each moment stands for so long. */
    private static final Duration MOMENT = Duration.ofMinutes(1);

    private static final Duration DAY = Duration.ofDays(1);

    /** The share of all moments at which a node that was there all the time was heard of, at least. */
    private static final double MOSTLY = 0.9;

    /** A node that has just started still reads its chain, and its claims are no new ones. */
    private static final int MOMENTS_OF_READING = 10;

    /** Null when no node knows its watts. {@code self} is the node that remembers this. */
    static @Nullable EnergyView of(VitalsKeeper.History history, String self) {
        Instant end = history.nodes().values().stream()
                .map(moments -> moments.getLast().at())
                .max(Instant::compareTo)
                .orElse(Instant.EPOCH);
        List<Moment> own = since(end.minus(DAY), history, self);
        // of a node that has left there are moments from before the time that is remembered of the others
        Instant from = own.isEmpty() ? end.minus(DAY) : own.getFirst().at().minus(MOMENT);
        Instant begin = end;
        // by the meter, where several nodes read one, and else by the node
        TreeMap<String, Double> measured = new TreeMap<>();
        long answers = 0;
        List<String> without = new ArrayList<>();
        for (String name : history.nodes().keySet()) {
            List<Moment> moments = since(from, history, name);
            if (moments.isEmpty()) continue;
            if (moments.getFirst().at().isBefore(begin))
                begin = moments.getFirst().at();
            OptionalDouble watts = moments.stream()
                    .map(Moment::watts)
                    .filter(Objects::nonNull)
                    .mapToDouble(Double::doubleValue)
                    .average();
            if (watts.isEmpty()) without.add(name);
            else
                measured.merge(
                        history.power()
                                .getOrDefault(name, Power.UNKNOWN)
                                .watts()
                                .flatMap(Power.Gauge::meter)
                                .orElse(name),
                        watts.getAsDouble() * moments.size() * MOMENT.toSeconds(),
                        Math::max);
            // a node that sleeps on a machine that stays on tells nothing of what that draws
            if (watts.isPresent() && moments.size() < MOSTLY * own.size() - 1) without.add(name + " while it was away");
            answers += answers(moments);
        }
        double joules =
                measured.values().stream().mapToDouble(Double::doubleValue).sum();
        if (joules == 0) return null;
        double watts = joules / Duration.between(begin, end).plus(MOMENT).toSeconds();
        double claims = claimsASecond(own);
        return new EnergyView(
                Math.round(watts * DAY.toSeconds()),
                answers > 0 ? Math.round(joules / answers) : null,
                claims > 0 ? Math.round(watts / claims) : null,
                List.copyOf(without));
    }

    private static List<Moment> since(Instant from, VitalsKeeper.History history, String node) {
        return history.nodes().getOrDefault(node, List.of()).stream()
                .filter(moment -> !moment.at().isBefore(from))
                .toList();
    }

    /** A node that starts anew counts its answers from 0. */
    private static long answers(List<Moment> moments) {
        long given = 0;
        for (int i = 1; i < moments.size(); i++) {
            long before = moments.get(i - 1).vitals().answers();
            long now = moments.get(i).vitals().answers();
            given += now < before ? now : now - before;
        }
        return given;
    }

    private static double claimsASecond(List<Moment> moments) {
        if (moments.size() <= MOMENTS_OF_READING + 1) return 0;
        Moment first = moments.get(MOMENTS_OF_READING);
        Moment last = moments.getLast();
        double more = last.vitals().claims() - first.vitals().claims();
        return more / Math.max(1, Duration.between(first.at(), last.at()).toSeconds());
    }
}
