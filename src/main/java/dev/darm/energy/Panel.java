package dev.darm.energy;

/**
 * Solar panels that face one way.
 *
 * @param peak in watts, at 1,000 W/m² and 25 °C
 * @param tilt in degrees: 0 lies flat, 90 stands upright
 * @param azimuth that they face, in degrees from north over east: 180 is south
 * @param losses share lost in dirt, cables and the charger, 0 to 1
 * @param perDegree share of the power lost for each degree of the cells above 25 °C
 */
public record Panel(double peak, double tilt, double azimuth, double losses, double perDegree) {

    /** Chosen: DARM-ANN 3.0 §10.2 has the same, warmth included; PVGIS proposes 0.14. */
    public static final double LOSSES = 0.15;

    private static final double GROUND_REFLECTS = 0.2;

    /** Cells in the open are 25 °C warmer than the air at 800 W/m², by the test that data sheets name NOCT. */
    private static final double WARMING = 25.0 / 800;

    private static final int STEPS = 32;

    public Panel {
        if (!(peak >= 0)) throw new IllegalArgumentException("panels of 0 W or more, not " + peak);
        if (!(tilt >= 0 && tilt <= 90)) throw new IllegalArgumentException("a tilt from 0 to 90 degrees, not " + tilt);
        if (!(losses >= 0 && losses < 1)) throw new IllegalArgumentException("losses from 0 to 1, not " + losses);
    }

    /** The direction of the equator, in which panels get most over a year: south in the north. */
    public static double towardsEquator(double latitude) {
        return latitude >= 0 ? 180 : 0;
    }

    /** More or fewer of the same. */
    public Panel ofPeak(double watts) {
        return new Panel(watts, tilt, azimuth, losses, perDegree);
    }

    /** The watts that the panels can give in this light; the sky counts as equally bright all over (Liu and Jordan, 1963). */
    public double watts(Light light) {
        double onto = onto(light);
        double above25 = light.celsius() + onto * WARMING - 25;
        return Math.max(0, peak * onto / 1_000 * (1 - losses) * (1 - perDegree * above25));
    }

    /** The light on flat ground, in W/m², with which {@code onto} W/m² fall onto the panels: the least such, or else the one that comes nearest. */
    double onFlatGround(double onto, Sun sun) {
        double most = Math.max(onto, sun.strength() * StrictMath.sin(StrictMath.toRadians(sun.elevation())));
        double best = 0;
        double reached = 0;
        // with the sun behind them panels get less of a brighter sky, so halving could miss it
        for (int step = 1; step <= STEPS; step++) {
            double global = most * step / STEPS;
            double got = onto(sun.light(global, 0));
            if (got >= onto)
                return global - (got - onto) / (got - onto(sun.light(global - most / STEPS, 0))) * most / STEPS;
            if (got > reached) {
                reached = got;
                best = global;
            }
        }
        return best;
    }

    /** That falls onto the panels, in W/m². */
    private double onto(Light light) {
        double slope = StrictMath.toRadians(tilt);
        double height = StrictMath.toRadians(light.elevation());
        double aside = StrictMath.toRadians(light.azimuth() - azimuth);
        double facing = StrictMath.sin(height) * StrictMath.cos(slope)
                + StrictMath.cos(height) * StrictMath.sin(slope) * StrictMath.cos(aside);
        double up = (1 + StrictMath.cos(slope)) / 2;
        return light.direct() * Math.max(0, facing)
                + light.diffuse() * up
                + light.global() * GROUND_REFLECTS * (1 - up);
    }
}
