package dev.darm.model;

import java.util.stream.Stream;

/** The size of a model (DARM-ANN 3.0 §5.5), with what one of that size draws and how fast it writes until more is known (§11.1). */
public enum Grade {
    /** Below 0.5 billion parameters. */
    TINY(0.5, 4, 30),
    /** Below 8 billion: what a Raspberry Pi 5 runs. */
    SMALL(8, 8, 8),
    /** Below 30 billion. */
    MEDIUM(30, 150, 30),
    LARGE(Double.POSITIVE_INFINITY, 300, 15);

    private final double belowBillions;
    final double watts;
    final double tokensASecond;

    Grade(double belowBillions, double watts, double tokensASecond) {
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
