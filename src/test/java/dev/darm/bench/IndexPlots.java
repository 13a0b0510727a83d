package dev.darm.bench;

import dev.darm.bench.IndexBench.Figures;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The figures of {@link IndexBench} as a page: what each index finds against what that takes. */
final class IndexPlots {

    private static final int WIDTH = 640;
    private static final int HEIGHT = 300;
    private static final int MARGIN = 50;

    private IndexPlots() {}

    static String page(String title, List<Figures> all) {
        return "<!doctype html><meta charset=utf-8><title>%s</title><body style='font:14px sans-serif'><h1>%1$s</h1>"
                        .formatted(title)
                + plot("Hits found, against the median time in µs", all, Figures::hit, Figures::hitRecall)
                + plot("Recall@10 of cold queries, against the median time in µs", all, Figures::cold, Figures::ten)
                + plot("Recall@10, against the time of a write in µs", all, Figures::write, Figures::ten)
                + plot("Recall@10, against the bytes of an entry", all, Figures::bytes, Figures::ten)
                + plot(
                        "Hits found, against the time of a hostile query in µs",
                        all,
                        Figures::hostile,
                        Figures::hitRecall);
    }

    /** Costs on a logarithmic axis, shares from 0 to 1. */
    private static String plot(
            String title, List<Figures> all, ToDoubleFunction<Figures> cost, ToDoubleFunction<Figures> share) {
        List<Figures> sorted =
                all.stream().sorted(Comparator.comparingDouble(cost)).toList();
        double least = Math.floor(Math.log10(Math.max(1, cost.applyAsDouble(sorted.getFirst()))));
        double decades = Math.floor(Math.log10(Math.max(1, cost.applyAsDouble(sorted.getLast())))) + 1 - least;
        StringBuilder svg = new StringBuilder(
                "<h2>%s</h2><svg width=%d height=%d>".formatted(title, WIDTH + 3 * MARGIN, HEIGHT + 2 * MARGIN));
        for (int decade = 0; decade <= decades; decade++) {
            int x = MARGIN + (int) (WIDTH * decade / decades);
            svg.append("<path d='M%d %dv%d' stroke='#ddd'/><text x=%1$d y=%d text-anchor=middle>%d</text>"
                    .formatted(x, MARGIN, HEIGHT, HEIGHT + MARGIN + 20, Math.round(Math.pow(10, least + decade))));
        }
        for (int percent = 0; percent <= 100; percent += 25)
            svg.append("<path d='M%d %dh%d' stroke='#ddd'/><text x=0 y=%2$d>%d %%</text>"
                    .formatted(MARGIN, MARGIN + HEIGHT * (100 - percent) / 100, WIDTH, percent));
        for (int at = 0; at < sorted.size(); at++) {
            Figures one = sorted.get(at);
            int x = MARGIN + (int) (WIDTH * (Math.log10(Math.max(1, cost.applyAsDouble(one))) - least) / decades);
            int y = MARGIN + (int) (HEIGHT * (1 - share.applyAsDouble(one)));
            // names of neighbours stand at different heights
            int below = 18 + 16 * (at % 5);
            svg.append(
                    "<circle cx=%d cy=%d r=4 fill='#06c' /><path d='M%1$d %2$dv%d' stroke='#9bd'/><text x=%d y=%d>%s</text>"
                            .formatted(x, y, below, x + 3, y + below, one.name()));
        }
        return svg.append("</svg>").toString();
    }
}
