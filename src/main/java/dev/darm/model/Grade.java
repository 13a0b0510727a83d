package dev.darm.model;

import java.util.stream.Stream;

/** The size of a model (DARM-ANN 3.0 §5.5), with what one of that size draws and how fast it writes until more is known (§11.1). */
public enum Grade {
    /** Below 0.5 billion parameters. */
    TINY(0.5, 4, 30, 2_048),
    /** Below 8 billion: what a Raspberry Pi 5 runs. */
    SMALL(8, 8, 8, 16_384),
    /** Below 13 billion. */
    MEDIUM(13, 150, 30, 65_536),
    /** From 13 billion on: what the paper gives a server. */
    LARGE(Double.POSITIVE_INFINITY, 300, 15, Integer.MAX_VALUE);

    private final double belowBillions;
    final double watts;
    final double tokensASecond;

    /** The tokens in which one of that size still finds what it is asked for, whatever its context. Chosen. */
    public final int attention;

    Grade(double belowBillions, double watts, double tokensASecond, int attention) {
        this.attention = attention;
        this.belowBillions = belowBillions;
        this.watts = watts;
        this.tokensASecond = tokensASecond;
    }

    /** @param billions of parameters, finite */
    public static Grade of(double billions) {
        return Stream.of(values())
                .filter(grade -> billions < grade.belowBillions)
                .findFirst()
                .orElseThrow();
    }
}
