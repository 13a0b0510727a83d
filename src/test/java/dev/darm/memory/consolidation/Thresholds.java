package dev.darm.memory.consolidation;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.longterm.HighStakes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.LongStream;

/** The time to agreement and its safety for each number of heads that τ_c may ask for, of seven (P46). {@code bench/thresholds.sh} prints the table. */
public final class Thresholds {

    private static final int HEADS = 7;
    private static final int BORNE = 2;
    private static final Duration STEP = Duration.ofMillis(10);
    private static final Duration LONGEST = Duration.ofSeconds(20);

    private Thresholds() {}

    private static Fleet fleet(int tau, int liars, long seed) {
        return new Fleet(HEADS, liars, seed, Fleet.settings(tau, HighStakes.NONE, 1), Optional.empty());
    }

    /** Milliseconds from the look at which a true claim is nominated until it is in the chain; empty when that is never. */
    static OptionalDouble millis(int tau, int silent, long seed) {
        Fleet fleet = fleet(tau, 0, seed);
        fleet.heads.subList(0, silent).forEach(Fleet.Head::crash);
        fleet.run(Fleet.SETTINGS.pace().nominateEvery().minusMillis(1));
        Claim claim = Fleet.fact("gate", 1);
        fleet.written.add(claim);
        fleet.heads.getLast().remember(claim);
        for (Duration waited = STEP; waited.compareTo(LONGEST) < 0; waited = waited.plus(STEP)) {
            fleet.run(STEP);
            if (fleet.chain.stream().anyMatch(record -> !record.passed().isEmpty()))
                return OptionalDouble.of((double) waited.toMillis());
        }
        return OptionalDouble.empty();
    }

    /** Whether two claims that contradict each other both get in as new ones, when each of two heads that say YES to everything nominates one. */
    static boolean both(int tau, long seed) {
        Fleet fleet = fleet(tau, BORNE, seed);
        for (int liar = 0; liar < BORNE; liar++) {
            fleet.written.add(Fleet.fact("gate", liar));
            fleet.heads.get(liar).remember(Fleet.fact("gate", liar));
        }
        fleet.run(Duration.ofSeconds(3));
        return fleet.chain.stream()
                        .filter(record -> !record.passed().isEmpty())
                        .map(record -> record.nomination().proposer())
                        .distinct()
                        .count()
                == BORNE;
    }

    /** The argument is the number of seeds for each figure. */
    public static void main(String[] arguments) {
        int seeds = Integer.parseInt(arguments[0]);
        System.out.println(
                "| τ_c | heads of 7 | ms, all there | one silent | two silent | both sides of a contradiction got in, of "
                        + seeds + " |\n|---|---|---|---|---|---|");
        for (int tau : List.of(5_100, 6_700, 8_000, 10_000)) {
            StringBuilder row = new StringBuilder(
                    String.format(Locale.ROOT, "| %.2f | %d |", tau / 1e4, Math.ceilDiv(tau * HEADS, 10_000)));
            for (int silent = 0; silent <= BORNE; silent++) {
                int away = silent;
                double mean = LongStream.range(0, seeds)
                        .mapToDouble(seed -> millis(tau, away, seed).orElse(Double.POSITIVE_INFINITY))
                        .average()
                        .orElseThrow();
                row.append(Double.isFinite(mean) ? String.format(Locale.ROOT, " %.0f |", mean) : " never |");
            }
            System.out.println(row + " "
                    + LongStream.range(0, seeds).filter(seed -> both(tau, seed)).count() + " |");
        }
    }
}
