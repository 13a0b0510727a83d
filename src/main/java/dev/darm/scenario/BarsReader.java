package dev.darm.scenario;

import com.typesafe.config.ConfigUtil;
import dev.darm.scenario.report.Measure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads {@code bars}, and writes them back. */
final class BarsReader {

    private static final String LEAST = "at-least";
    private static final String MOST = "at-most";
    private static final Duration LONGEST = Duration.ofDays(365);
    private static final double HIGHEST = 1e12;

    private BarsReader() {}

    /** @param sites the names of all places that have an account of their electricity */
    static List<Bar> read(Section section, List<String> sites) {
        List<Bar> bars = new ArrayList<>();
        for (Measure measure : Measure.values())
            section.section(measure.word()).ifPresent(entry -> bars.add(bar(measure, entry, sites)));
        section.done();
        return List.copyOf(bars);
    }

    private static Bar bar(Measure measure, Section entry, List<String> sites) {
        if (entry.has(LEAST) && entry.has(MOST)) throw entry.bad(MOST, "either this or '%s'".formatted(LEAST));
        if (!entry.has(LEAST) && !entry.has(MOST))
            throw ScenarioError.at(
                    entry.origin(), "'%s': missing key '%s' or '%s'".formatted(measure.word(), LEAST, MOST));
        boolean atLeast = entry.has(LEAST);
        Optional<String> site = measure.electric() && entry.has("site")
                ? Optional.of(entry.choice("site", sites, name -> name))
                : Optional.empty();
        Bar bar = new Bar(
                measure,
                site,
                atLeast,
                limit(measure, entry, atLeast ? LEAST : MOST),
                entry.text("source"),
                entry.has("paper") ? Optional.of(entry.text("paper")) : Optional.empty());
        entry.done();
        return bar;
    }

    private static double limit(Measure measure, Section entry, String key) {
        return switch (measure.unit()) {
            case SECONDS -> Durations.seconds(entry.duration(key, Duration.ZERO, LONGEST));
            case SHARE -> entry.number(key, 0, 1);
            case NUMBER -> entry.number(key, 0, HIGHEST);
        };
    }

    /** The bar as a line of a file. */
    static String written(Bar bar) {
        String limit = switch (bar.measure().unit()) {
            case SECONDS -> Durations.text(Duration.ofNanos(Math.round(bar.limit() * 1e9)));
            case SHARE, NUMBER -> Double.toString(bar.limit());
        };
        return "%s { %s = %s%s, source = %s%s }"
                .formatted(
                        bar.measure().word(),
                        bar.atLeast() ? LEAST : MOST,
                        limit,
                        bar.site()
                                .map(site -> ", site = " + ConfigUtil.quoteString(site))
                                .orElse(""),
                        ConfigUtil.quoteString(bar.source()),
                        bar.paper()
                                .map(paper -> ", paper = " + ConfigUtil.quoteString(paper))
                                .orElse(""));
    }
}
