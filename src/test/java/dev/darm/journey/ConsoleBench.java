package dev.darm.journey;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** The first paint of a node's console in a real browser, the bytes that it loads, and what an open page costs that node: {@code ConsoleBench ADDRESS PROFILE PID}. */
public final class ConsoleBench {

    private static final int VISITS = 9;

    /** For a browser that has just started, or just painted, to come to rest. */
    private static final long REST_MILLIS = 3_000;

    private static final int TURNS = 4;
    private static final Duration WATCHED = Duration.ofSeconds(30);

    private static final String FIGURES = """
            ({ paint: performance.getEntriesByName("first-contentful-paint")[0].startTime,
               bytes: [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
                 .reduce((sum, one) => sum + one.decodedBodySize, 0) })
            """;

    private ConsoleBench() {}

    public static void main(String[] arguments) throws Exception {
        double[] paints = new double[VISITS];
        int bytes = 0;
        double[] open = new double[TURNS];
        double[] closed = new double[TURNS];
        ProcessHandle node = ProcessHandle.of(Long.parseLong(arguments[2])).orElseThrow();
        try (Browser browser =
                Browser.start(Path.of(arguments[1])).orElseThrow(() -> new IOException("chromium is not installed"))) {
            for (int visit = 0; visit < VISITS; visit++) {
                browser.open("about:blank", 1200);
                Thread.sleep(REST_MILLIS);
                browser.open(arguments[0] + "/?" + visit, 1200);
                Thread.sleep(REST_MILLIS);
                JsonNode figures = browser.value(FIGURES);
                paints[visit] = figures.path("paint").asDouble();
                bytes = Math.max(bytes, figures.path("bytes").asInt());
            }
            for (int turn = 0; turn < TURNS; turn++) {
                open[turn] = load(node, browser, arguments[0] + "/");
                closed[turn] = load(node, browser, "about:blank");
            }
        }
        double first = paints[0];
        Arrays.sort(paints);
        System.out.printf(
                "console: first paint %.0f ms in the median of %d visits, %.0f at the first, %.0f at most; %d kB%n",
                paints[VISITS / 2], VISITS, first, paints[VISITS - 1], bytes / 1000);
        System.out.printf(
                "its node, in turns, in %% of a processor: %s with the page open, %s without%n",
                Arrays.toString(open), Arrays.toString(closed));
    }

    /** The percentage of a processor that {@code node} takes while the browser shows {@code address}. */
    private static double load(ProcessHandle node, Browser browser, String address) throws Exception {
        browser.open(address, 1200);
        Thread.sleep(REST_MILLIS);
        Duration before = node.info().totalCpuDuration().orElseThrow();
        Thread.sleep(WATCHED);
        long millis = node.info().totalCpuDuration().orElseThrow().minus(before).toMillis();
        return Math.round(1e3 * millis / WATCHED.toMillis()) / 10.0;
    }
}
