package dev.darm.journey;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;

/** The first paint of a node's console in a real browser, and the bytes that it loads: {@code ConsoleBench ADDRESS PROFILE}. */
public final class ConsoleBench {

    private static final int VISITS = 9;

    /** For a browser that has just started, or just painted, to come to rest. */
    private static final long REST_MILLIS = 3_000;

    private static final String FIGURES = """
            ({ paint: performance.getEntriesByName("first-contentful-paint")[0].startTime,
               bytes: [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
                 .reduce((sum, one) => sum + one.decodedBodySize, 0) })
            """;

    private ConsoleBench() {}

    public static void main(String[] arguments) throws Exception {
        double[] paints = new double[VISITS];
        int bytes = 0;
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
        }
        double first = paints[0];
        Arrays.sort(paints);
        System.out.printf(
                "console: first paint %.0f ms in the median of %d visits, %.0f at the first, %.0f at most; %d kB%n",
                paints[VISITS / 2], VISITS, first, paints[VISITS - 1], bytes / 1000);
    }
}
