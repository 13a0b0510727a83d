package dev.darm.cli.energy;

import dev.darm.cli.deployment.Failure;
import dev.darm.energy.BatteryProfile;
import dev.darm.energy.HoursOfSun;
import dev.darm.energy.OffGrid;
import dev.darm.energy.Panel;
import dev.darm.energy.PanelProfile;
import dev.darm.energy.Sizing;
import dev.darm.node.ExitCode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that say where panels and battery stand, and which they are. */
final class SupplyOptions {

    private static final String USUAL_BATTERY = "lifepo4-48v-100ah";
    private static final String USUAL_PANEL = "200w";

    private static final double USUAL_VOLTS = 48;
    private static final Pattern VOLTS_IN_NAME = Pattern.compile("(?<![\\w.])(\\d{1,3}(?:\\.\\d)?)v\\b");

    /** Drawn weather needs a year to begin with, which may be any. */
    private static final int FIRST_YEAR = 2025;

    /** The shortest night, where the place is not known: that of the equator. */
    private static final int NIGHT = 12;

    private static final double INDOORS = 15;
    private static final double OUTDOORS = -100;

    @Option(
            names = "--psh",
            paramLabel = "HOURS",
            description = "Hours of full sun on the mean day, \"peak sun hours\" (default: those of the place).")
    @Nullable
    Double sunHours;

    @Option(
            names = "--autonomy",
            paramLabel = "TIME",
            defaultValue = "48h",
            converter = Quantity.Time.class,
            description = "The battery must last so long without any sun (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    Duration autonomy;

    @Option(
            names = "--peak",
            paramLabel = "WATTS",
            converter = Quantity.Watts.class,
            description = "Also say how long the battery lasts at this load.")
    @Nullable
    Double peak;

    @Option(
            names = "--volts",
            paramLabel = "VOLTS",
            converter = Quantity.Volts.class,
            description = "Of the battery, for its ampere hours (default: those in its name, or 48).")
    @Nullable
    Double namedVolts;

    @Mixin
    PlaceOptions site = new PlaceOptions();

    @Option(
            names = "--panel",
            paramLabel = "PANELS",
            description =
                    "Panels to live with: 800W, 2x430W, or 2x200w for two of hardware/panels/200w.conf (default: by the rule).")
    @Nullable
    String panels;

    @Option(
            names = "--battery",
            paramLabel = "BATTERY",
            description =
                    "The battery to live with: 9600Wh, 100Ah with --volts, or 2xlifepo4-48v-100ah for two of that kind in"
                            + " hardware/batteries (default: by the rule).")
    @Nullable
    String batteries;

    @Option(
            names = "--tilt",
            paramLabel = "DEGREES",
            description = "Of the panels: 0 lies flat, 90 stands upright (default: the latitude).")
    @Nullable
    Double tilt;

    @Option(
            names = "--azimuth",
            paramLabel = "DEGREES",
            description = "To which the panels face: 90 is east, 180 south (default: towards the equator).")
    @Nullable
    Double azimuth;

    @Option(
            names = "--outdoors",
            description =
                    "The battery is as cold as the air; lithium ones take nothing in frost. Otherwise it stands in a"
                            + " room of 15 °C or more.")
    boolean outdoors;

    /** Takes {@code place} where nothing says how much sun there is. */
    SupplyOptions orAt(String place) {
        if (sunHours == null
                && site.place == null
                && site.weather == null
                && site.latitude == null
                && site.longitude == null) site.place = place;
        return this;
    }

    /** For {@code load} watts day and night; throws a {@link Failure} that names the option that is wrong. */
    EnergyReport report(double load) {
        Optional<PlaceOptions.Above> above = site.above();
        if (sunHours == null && above.isEmpty())
            throw wrong("expected --psh, the hours of full sun on the mean day (5.5 in Las Vegas, 3 in Berlin), or a"
                    + " place: --place las-vegas, --lat and --lon, or --weather FILE");
        BatteryProfile each = HardwareShelf.read("batteries", USUAL_BATTERY, BatteryProfile::read);
        BatteryProfile battery = null;
        if (batteries != null && Quantity.is(Quantity.each(batteries)))
            battery = each.times(wattHours(batteries) / each.wattHours());
        else if (batteries != null) {
            HardwareShelf.Several<BatteryProfile> some =
                    HardwareShelf.several("batteries", batteries, BatteryProfile::read);
            battery = some.each().times(some.count());
        }
        Optional<HoursOfSun> hours = above.map(there -> hours(there));
        double fullSun = sunHours != null
                ? sunHours
                : hours.map(known -> known.wattHoursOfDay() / (1 - Panel.LOSSES))
                        .orElse(0.0);
        if (!(fullSun >= 0.1 && fullSun <= 16))
            throw wrong(String.format(Locale.ROOT, "expected 0.1 to 16 hours of full sun a day, found %.2f", fullSun));
        double volts = namedVolts != null ? namedVolts : volts(battery == null ? each : battery);
        if (!(volts >= 1 && volts <= 1_500)) throw wrong("expected --volts from 1 to 1500, found " + volts);
        Sizing rule = new Sizing(
                load,
                fullSun,
                autonomy.toSeconds() / 3_600.0,
                Panel.LOSSES,
                battery == null ? each.depth() : battery.depth());
        if (battery == null) battery = each.times(rule.batteryWattHours() / each.wattHours());
        double night = hours.map(HoursOfSun::shortestNight).orElse(NIGHT);
        double lasts = rule.lasts(battery.wattHours(), load);
        if (lasts < night)
            throw wrong(String.format(
                    Locale.ROOT,
                    "a battery of %,.0f Wh lasts %.1f hours at %s W, which is less than a night (%.0f hours), so every"
                            + " night would be dark; expected %,.0f Wh or more",
                    battery.wattHours(),
                    lasts,
                    EnergyCommand.plain(load),
                    night,
                    load * night / rule.depth()));
        EnergyReport report = new EnergyReport(rule, volts, battery, peak);
        if (above.isPresent() && hours.isPresent()) {
            double room = outdoors ? OUTDOORS : INDOORS;
            OffGrid offGrid = new OffGrid(hours.get(), panelWatts(rule), battery, load, room);
            report = report.with(above.get(), panel(above.get()), offGrid);
        } else if (panels != null) {
            throw wrong("--panel is lived with at a place; name one by --place, by --lat and --lon, or by --weather");
        }
        return report;
    }

    private double wattHours(String named) {
        String one = Quantity.each(named);
        if (!one.toLowerCase(Locale.ROOT).endsWith("ah"))
            return Quantity.count(named) * amount("--battery", one, "Wh", "9600Wh, or of Ah");
        if (namedVolts == null) throw wrong("--battery " + named + " needs --volts, such as 12");
        return Quantity.count(named) * amount("--battery", one, "Ah", "100Ah") * namedVolts;
    }

    private static double volts(BatteryProfile battery) {
        Matcher named = VOLTS_IN_NAME.matcher(battery.name());
        return named.find() ? Double.parseDouble(named.group(1)) : USUAL_VOLTS;
    }

    /** Whether {@code named} are so many watts, and no kind of {@code hardware/panels}. */
    private static boolean inWatts(String named) {
        String one = Quantity.each(named);
        return Quantity.is(named)
                || Quantity.is(one) && !HardwareShelf.names("panels").contains(one);
    }

    private HoursOfSun hours(PlaceOptions.Above there) {
        return new HoursOfSun(there.sky(), panel(there), FIRST_YEAR, there.years());
    }

    private Panel panel(PlaceOptions.Above there) {
        double slope = tilt == null ? Math.abs(there.latitude()) : tilt;
        double facing = azimuth == null ? Panel.towardsEquator(there.latitude()) : azimuth;
        if (!(slope >= 0 && slope <= 90)) throw wrong("expected --tilt from 0 to 90, found " + slope);
        if (!(facing >= 0 && facing <= 360)) throw wrong("expected --azimuth from 0 to 360, found " + facing);
        String kind = panels == null || inWatts(panels) ? USUAL_PANEL : panels;
        return HardwareShelf.several("panels", kind, PanelProfile::read).each().panel(1, slope, facing);
    }

    private double panelWatts(Sizing rule) {
        if (panels == null) return rule.panelWatts();
        if (inWatts(panels)) return Quantity.count(panels) * amount("--panel", Quantity.each(panels), "W", "800W");
        HardwareShelf.Several<PanelProfile> some = HardwareShelf.several("panels", panels, PanelProfile::read);
        return some.count() * some.each().watts();
    }

    private static double amount(String option, String text, String unit, String example) {
        try {
            return Quantity.number(text, unit, example);
        } catch (TypeConversionException e) {
            throw wrong(option + ": " + e.getMessage());
        }
    }

    private static Failure wrong(String message) {
        return new Failure(ExitCode.USAGE, message);
    }
}
