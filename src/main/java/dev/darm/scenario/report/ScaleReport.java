package dev.darm.scenario.report;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The costs of swarms of several sizes, their fit, and what follows for the 10^15 agents of the swarm paper.
 *
 * @param rungs at least two, the smallest first
 * @param latticeWatts of an agent on the paper's hypothetical chips
 */
public record ScaleReport(List<Rung> rungs, double latticeWatts) {

    private static final double GOAL = 1e15;
    private static final double DAY = 86_400;
    private static final double QUESTIONS_AN_AGENT_A_DAY = 10;
    private static final double AGENTS_A_DEVICE = 20_000;
    private static final double IDLE_WATTS = 4;

    /**
     * The costs of one size.
     *
     * @param heapBytes of the whole simulation, with the simulated disks
     * @param startSeconds of the processor, until the first question
     * @param seconds of the processor, {@code bytes} on links, and {@code joules} of computing: each for one question
     */
    public record Rung(
            long agents, double heapBytes, double startSeconds, double seconds, double bytes, double joules) {}

    /** A straight line by least squares. */
    record Line(double intercept, double slope) {

        static Line through(List<Rung> rungs, ToDoubleFunction<Rung> x, ToDoubleFunction<Rung> y) {
            double meanX = rungs.stream().mapToDouble(x).average().orElseThrow();
            double meanY = rungs.stream().mapToDouble(y).average().orElseThrow();
            double slope = rungs.stream()
                            .mapToDouble(one -> (x.applyAsDouble(one) - meanX) * (y.applyAsDouble(one) - meanY))
                            .sum()
                    / rungs.stream()
                            .mapToDouble(one -> Math.pow(x.applyAsDouble(one) - meanX, 2))
                            .sum();
            return new Line(meanY - slope * meanX, slope);
        }
    }

    private record Limit(String what, double agents, String assumed) {}

    /** Tables for the terminal. */
    public String text() {
        return Stream.of(measured(), fitted(), limits()).map(Table::text).collect(Collectors.joining("\n"));
    }

    private Table measured() {
        Table table = new Table("Measured")
                .columns("agents", "heap", "CPU to start", "CPU a question", "traffic a question", "mJ a question");
        for (Rung rung : rungs)
            table.row(
                    Figures.count(rung.agents()),
                    Figures.bytes((long) rung.heapBytes()),
                    span(rung.startSeconds()),
                    span(rung.seconds()),
                    Figures.bytes((long) rung.bytes()),
                    Figures.value(1000 * rung.joules()));
        return table.note(
                "Heap and CPU are this simulation's own; traffic and energy are those of its modelled machines, beyond a run without questions.");
    }

    private Table fitted() {
        double heap = Line.through(rungs, Rung::agents, Rung::heapBytes).slope();
        // among small swarms it is lost in the noise
        double start = Math.max(
                0, Line.through(rungs, Rung::agents, Rung::startSeconds).slope());
        return new Table("Fitted, and extrapolated to 10^15 agents")
                .columns("cost", "fit", "at 10^15")
                .row("memory", Figures.count(Math.round(heap)) + " B an agent", large(heap * GOAL, "B"))
                .row("start", Figures.value(start * 1e6) + " µs an agent", large(start * GOAL, "CPU-s"))
                .row("computing", growth(Rung::seconds), large(flow(Rung::seconds), "cores"))
                .row("traffic", growth(Rung::bytes), large(flow(Rung::bytes), "B/s"))
                .row("energy of questions", growth(Rung::joules), large(flow(Rung::joules), "W"))
                .row("idle devices", "assumed", large(GOAL / AGENTS_A_DEVICE * IDLE_WATTS, "W"))
                .row("on lattice chips", "hypothetical", large(GOAL * latticeWatts, "W"))
                .note(
                        "Assumed: ten questions a day for each agent, one in twenty with feedback, each in messages of its own; the fits hold far beyond\n"
                                + "  what was measured; the text does not grow; a device holds 20,000 agents and draws 4 W when idle.\n  The paper expects 4e+18 B and 1e+06 W.");
    }

    private Line power(ToDoubleFunction<Rung> cost) {
        return Line.through(
                rungs, one -> Math.log(one.agents()), one -> Math.log(Math.max(1e-12, cost.applyAsDouble(one))));
    }

    private String growth(ToDoubleFunction<Rung> cost) {
        return String.format(Locale.ROOT, "a question: agents^%.2f", power(cost).slope());
    }

    /** The cost of all questions of a second. That a question seems to grow cheaper is not carried on. */
    private double flow(ToDoubleFunction<Rung> cost) {
        double each = cost.applyAsDouble(rungs.getLast())
                * Math.pow(
                        GOAL / rungs.getLast().agents(), Math.max(0, power(cost).slope()));
        return each * GOAL * QUESTIONS_AN_AGENT_A_DAY / DAY;
    }

    private Table limits() {
        List<Limit> limits = Stream.of(
                        new Limit(
                                "one cluster",
                                1000 * AGENTS_A_DEVICE,
                                "every real device is a node that knows all others; 1,000 of them, of which 100 were simulated"),
                        new Limit("ids of 64 bits", Math.pow(2, 32), "two agents are then likely to share one"),
                        new Limit("the devices on Earth", 2e10 * AGENTS_A_DEVICE, "twenty thousand million"),
                        new Limit(
                                "the Earth's electricity",
                                GOAL * 3.5e12 / (flow(Rung::joules) + GOAL / AGENTS_A_DEVICE * IDLE_WATTS),
                                "3.5 TW"))
                .sorted(Comparator.comparingDouble(Limit::agents))
                .toList();
        Table table = new Table("Limits").columns("limit", "breaks at", "assumed");
        limits.forEach(limit -> table.row(limit.what(), large(limit.agents(), "agents"), limit.assumed()));
        return table.note("The first that breaks: " + limits.getFirst().what() + ".");
    }

    private static String span(double seconds) {
        return Figures.span(Math.round(seconds * 1e9));
    }

    private static String large(double value, String unit) {
        return String.format(Locale.ROOT, "%.1e %s", value, unit);
    }
}
