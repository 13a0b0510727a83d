package dev.darm.cli.energy;

import com.typesafe.config.ConfigOriginFactory;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.gateway.port.Json;
import dev.darm.memory.library.LibraryCore;
import dev.darm.node.ExitCode;
import dev.darm.scenario.DeviceProfile;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says how many machines, of which kind, a job needs. */
@Command(
        name = "size",
        mixinStandardHelpOptions = true,
        description = {
            "Says how many machines of which kind a job needs, in how many groups, with how many replicas, and with"
                    + " which panel and battery, at the least cost C = α latency + β energy + γ replicas.",
            "Its figures are derived from the profiles of machines in hardware/devices, not measured; docs/energy.md"
                    + " says how."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm size --questions 5 --documents 1000 --claims 100000 --bear 1",
            "  ./darm size --questions 0.5 --written 20 --latency 15s --energy 2kWh",
            "  ./darm size --questions 50 --board pi-5 --board pi-4 --latency 2ms"
        })
public final class SizeCommand implements Callable<Integer> {

    private static final int SHOWN = 8;

    /** Profiles that nobody would buy for a fleet: one for tests, chips that do not exist, and what people carry. */
    private static final Pattern NO_BOARD = Pattern.compile("instant|hypothetical-.*|phone");

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--questions",
            required = true,
            paramLabel = "N",
            description = "Questions a second, of the whole fleet.")
    double questions;

    @Option(
            names = "--documents",
            paramLabel = "N",
            defaultValue = "100",
            description = "Documents learned a day (default: ${DEFAULT-VALUE}).")
    double documents;

    @Option(
            names = "--claims",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Claims that memory holds (default: ${DEFAULT-VALUE}).")
    double claims;

    @Option(
            names = "--written",
            paramLabel = "PERCENT",
            defaultValue = "0",
            description =
                    "Of the answers that a language model writes; the others come out of memory word by word (default:"
                            + " ${DEFAULT-VALUE}).")
    double written;

    @Option(
            names = "--tokens",
            paramLabel = "N",
            defaultValue = "50",
            description = "Of an answer that is written (default: ${DEFAULT-VALUE}).")
    double tokens;

    @Option(
            names = "--latency",
            paramLabel = "TIME",
            converter = Quantity.Time.class,
            description = "The slowest kind of answer may take so long, such as 50ms or 15s.")
    @Nullable
    Duration latency;

    @Option(
            names = "--bear",
            paramLabel = "N",
            defaultValue = "1",
            description = "So many nodes may lie, fail or be away at the same time (default: ${DEFAULT-VALUE}).")
    int absent;

    @Option(
            names = "--energy",
            paramLabel = "ENERGY",
            converter = Quantity.WattHours.class,
            description = "Of a day, at most, such as 2kWh.")
    @Nullable
    Double energy;

    @Option(
            names = "--board",
            paramLabel = "NAME",
            description = "A machine of hardware/devices that may be used; may be given again (default: all).")
    List<String> boards = new ArrayList<>();

    @Option(
            names = "--load",
            paramLabel = "WATTS",
            converter = Quantity.Watts.class,
            description =
                    "For which panels and battery are sized, with dish and switch (default: what the machines draw). They stand in Las Vegas unless an option says otherwise.")
    @Nullable
    Double load;

    @Mixin
    SupplyOptions supply = new SupplyOptions();

    @Option(
            names = "--weights",
            split = ",",
            arity = "1",
            hideParamSyntax = true,
            paramLabel = "α,β,γ",
            description = "The cost of a millisecond to an answer, of a kWh a day, and of a replica (default: 1,1,1).")
    List<Double> weights = new ArrayList<>();

    @Option(names = "--json", description = "Print one JSON object.")
    boolean json;

    @Override
    public Integer call() {
        within("--questions", questions, 0.001, 1e6);
        within("--documents", documents, 0, 1e9);
        within("--claims", claims, 0, 1e12);
        within("--written", written, 0, 100);
        within("--tokens", tokens, 1, 1e6);
        within("--bear", absent, 0, (FleetChooser.MOST_NODES - 1) / 3);

        if (!weights.isEmpty() && weights.size() != 3 || weights.stream().anyMatch(weight -> !(weight >= 0)))
            throw new Failure(ExitCode.USAGE, "expected three numbers such as --weights 1,1,1, found " + weights);
        FleetChooser chooser = new FleetChooser(
                new FleetWork(questions, documents, claims, written / 100, tokens),
                absent,
                weights.isEmpty()
                        ? new FleetChooser.Weights(1, 1, 1)
                        : new FleetChooser.Weights(weights.get(0), weights.get(1), weights.get(2)));
        List<FleetChoice> able = chooser.able(devices());
        List<FleetChoice> fit =
                able.stream().filter(this::fast).filter(this::lean).toList();
        if (fit.isEmpty()) throw new Failure(ExitCode.BAD_INPUT, whatWouldFit(able));
        PrintWriter out = spec.commandLine().getOut();
        EnergyReport offGrid = supply.orAt("las-vegas")
                .report(load == null ? Math.rint(10 * fit.getFirst().watts()) / 10 : load);
        if (json) out.println(Json.write(values(chooser, fit, offGrid)));
        else {
            print(out, chooser, fit);
            out.println();
            offGrid.print(out);
        }
        out.flush();
        return ExitCode.OK.code();
    }

    private static void within(String option, double value, double least, double most) {
        if (!(value >= least && value <= most))
            throw new Failure(
                    ExitCode.USAGE,
                    "expected %s from %s to %s, found %s"
                            .formatted(option, EnergyCommand.plain(least), EnergyCommand.plain(most), value));
    }

    private List<DeviceProfile> devices() {
        List<String> names = boards.isEmpty()
                ? HardwareShelf.names("devices").stream()
                        .filter(name -> !NO_BOARD.matcher(name).matches())
                        .toList()
                : boards;
        return names.stream()
                .map(name -> DeviceProfile.read(Deployment.home(), name, ConfigOriginFactory.newSimple("--board")))
                .toList();
    }

    private boolean fast(FleetChoice fleet) {
        return latency == null || fleet.slowest() * 1e9 <= latency.toNanos();
    }

    private boolean lean(FleetChoice fleet) {
        return energy == null || fleet.wattHoursOfDay() <= energy;
    }

    private String whatWouldFit(List<FleetChoice> able) {
        if (able.isEmpty())
            return "%d nodes of these boards are too few for so much work; expected fewer --questions or --documents, or a faster --board"
                    .formatted(FleetChooser.MOST_NODES);
        Comparator<FleetChoice> bySpeed = Comparator.comparingDouble(FleetChoice::slowest);
        Comparator<FleetChoice> byEnergy = Comparator.comparingDouble(FleetChoice::watts);
        FleetChoice fastest = able.stream().filter(this::lean).min(bySpeed).orElse(null);
        FleetChoice leanest = able.stream().filter(this::fast).min(byEnergy).orElse(null);
        List<String> ways = new ArrayList<>();
        if (fastest != null) ways.add("--latency %s (%s)".formatted(atLeast(fastest.slowest()), fastest.words()));
        if (leanest != null)
            ways.add(String.format(
                    Locale.ROOT, "--energy %.0fWh (%s)", Math.ceil(leanest.wattHoursOfDay()), leanest.words()));
        if (ways.isEmpty()) {
            FleetChoice first = able.stream().min(byEnergy).orElseThrow();
            ways.add(String.format(
                    Locale.ROOT,
                    "--latency %s with --energy %.0fWh (%s)",
                    atLeast(first.slowest()),
                    Math.ceil(first.wattHoursOfDay()),
                    first.words()));
        }
        return "no fleet of these boards fits; this would: " + String.join(", or ", ways);
    }

    /** Rounded up, so that it does fit. */
    private static String atLeast(double seconds) {
        return seconds < 1
                ? String.format(Locale.ROOT, "%.0fus", Math.ceil(seconds * 1e6))
                : String.format(Locale.ROOT, "%.0fms", Math.ceil(seconds * 1e3));
    }

    private void print(PrintWriter out, FleetChooser chooser, List<FleetChoice> fit) {
        FleetChoice best = fit.get(0);

        out.printf(
                Locale.ROOT,
                "%s: %d %s, each document on %d%n",
                best.words(),
                best.groups(),
                best.groups() == 1 ? "group" : "groups",
                best.replicas());
        out.printf(Locale.ROOT, "  bears       %d that lie, fail or are away at the same time%n", absent);
        if (best.replicas() > LibraryCore.COPIES)
            out.printf(
                    Locale.ROOT,
                    "  but         DARM keeps a document's text on %d heads, and has no setting for more; what was agreed on is on all%n",
                    LibraryCore.COPIES);
        out.printf(
                Locale.ROOT,
                "  answers in  %s%s of processor and network alone%n",
                time(best.seconds()),
                best.writers() == 0 ? "" : " on the mean, " + time(best.slowest()) + " when it is written");
        out.printf(Locale.ROOT, "  draws       %.1f W, %,.0f Wh a day%n", best.watts(), best.wattHoursOfDay());
        List<FleetChoice> front = FleetChooser.front(fit);
        out.printf(
                Locale.ROOT,
                "%nNo fleet is better than these in time, energy and replicas at once (%d of %d, by cost):%n",
                Math.min(SHOWN, front.size()),
                front.size());
        out.printf("  %8s %12s %10s %9s  %s%n", "cost", "answer", "Wh a day", "replicas", "machines");
        for (FleetChoice fleet : front.subList(0, Math.min(SHOWN, front.size())))
            out.printf(
                    Locale.ROOT,
                    "  %8.2f %12s %,10.0f %9d  %s%n",
                    chooser.cost(fleet),
                    time(fleet.seconds()),
                    fleet.wattHoursOfDay(),
                    fleet.replicas(),
                    fleet.words());
        out.println();
        out.println("Derived from hardware/devices, not measured.");
    }

    private static String time(double seconds) {
        return seconds < 1
                ? String.format(Locale.ROOT, "%.2f ms", seconds * 1_000)
                : String.format(Locale.ROOT, "%.1f s", seconds);
    }

    private Map<String, Object> values(FleetChooser chooser, List<FleetChoice> fit, EnergyReport offGrid) {
        Map<String, Object> values = new LinkedHashMap<>(values(chooser, fit.get(0)));
        values.put("derived", true);
        values.putAll(offGrid.values());
        values.put(
                "front",
                FleetChooser.front(fit).stream()
                        .map(fleet -> values(chooser, fleet))
                        .toList());
        return values;
    }

    private static Map<String, Object> values(FleetChooser chooser, FleetChoice fleet) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("board", fleet.board());
        values.put("nodes", fleet.nodes());
        values.put("groups", fleet.groups());
        values.put("replicas", fleet.replicas());
        values.put("writers", fleet.writers());
        values.put("writer", fleet.writer());
        values.put("answerMs", Math.rint(fleet.seconds() * 1e6) / 1e3);
        values.put("slowestAnswerMs", Math.rint(fleet.slowest() * 1e6) / 1e3);
        values.put("wattHoursOfDay", Math.rint(fleet.wattHoursOfDay()));
        values.put("cost", Math.rint(chooser.cost(fleet) * 1_000) / 1_000);
        return values;
    }
}
