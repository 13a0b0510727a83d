package dev.darm.cli.energy;

import dev.darm.gateway.port.Json;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says how large panels and battery must be for a load, and how a year with them would go. */
@Command(
        name = "energy",
        mixinStandardHelpOptions = true,
        description = {
            "Says how large a solar panel and a battery a load needs, by the usual rule. With a place or a weather"
                    + " file it lives through years there by the hour, and says how many hours are dark by that rule, and"
                    + " with which panel or battery none would be.",
            "docs/energy.md has the formulas."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm energy --load 140W --psh 5.5 --autonomy 48h",
            "  ./darm energy --load 140W --place las-vegas",
            "  ./darm energy --load 6W --weather tmy_52.5_13.4.csv --panel 2x100w --battery lifepo4-12v-100ah --tilt 65"
        })
public final class EnergyCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--load",
            required = true,
            paramLabel = "WATTS",
            converter = Quantity.Watts.class,
            description = "All that the machines draw, day and night, such as 140W.")
    double load;

    @Mixin
    SupplyOptions supply = new SupplyOptions();

    @Option(names = "--json", description = "Print one JSON object.")
    boolean json;

    @Override
    public Integer call() {
        EnergyReport report = supply.report(load);
        PrintWriter out = spec.commandLine().getOut();
        if (json) out.println(Json.write(report.values()));
        else report.print(out);
        out.flush();
        return ExitCode.OK.code();
    }

    static String plain(double value) {
        return value == Math.rint(value) ? String.format(Locale.ROOT, "%,.0f", value) : String.valueOf(value);
    }
}
