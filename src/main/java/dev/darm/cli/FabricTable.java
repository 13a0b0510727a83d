package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.gateway.port.Learning;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A {@link FabricReport} as a table for people, of some 80 columns: empty ones are left out, and what is long stands below it. */
final class FabricTable {

    private static final List<String> HEAD =
            List.of("node", "role", "load", "heat", "watts", "battery", "sun", "uplink");

    static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private static final DateTimeFormatter TIME_OF_DAY = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    private FabricTable() {}

    /** @param zone in which times are shown */
    static List<String> lines(JsonNode report, Instant now, ZoneId zone) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(HEAD);
        for (JsonNode node : report.path("nodes"))
            rows.add(
                    node.path("here").asBoolean()
                            ? cells(node)
                            : List.of(node.path("name").asText()));
        List<String> lines = new ArrayList<>(aligned(rows));
        int line = 1;
        for (JsonNode node : report.path("nodes")) {
            if (!node.path("here").asBoolean()) lines.set(line, lines.get(line) + away(node, now, zone));
            line++;
        }
        lines.add("");
        List<String> notes = notes(report, now, zone);
        if (!notes.isEmpty()) {
            lines.addAll(notes);
            lines.add("");
        }
        lines.add(
                report.has("energy")
                        ? energy(report.path("energy"))
                        : "No node knows what its machine draws. darm.fabric.sensors names what tells it, such as \"profile:laptop\" for an estimate.");
        return lines;
    }

    private static List<String> cells(JsonNode node) {
        JsonNode power = node.path("power");
        return List.of(
                node.path("name").asText(),
                StreamSupport.stream(node.path("roles").spliterator(), false)
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" ")),
                figure("%.0f %%", node.path("load"), 100),
                figure("%.0f °C", power.path("celsius"), 1),
                figure("%.1f W", power.path("watts"), 1),
                battery(power),
                figure("%.0f W", power.path("sunWatts"), 1),
                figure("%.1f ms", node.path("uplinkMillis"), 1));
    }

    /** Words on nodes, each once behind the names of those that they hold for: machines of one hut share a battery. */
    private static List<String> notes(JsonNode report, Instant now, ZoneId zone) {
        List<Function<JsonNode, Stream<String>>> kinds = List.of(
                node -> StreamSupport.stream(node.path("power").path("warnings").spliterator(), false)
                        .map(words -> "warning: " + words.asText()),
                node -> Stream.of(lasts(node.path("power"), now, zone)),
                node -> Stream.of(standsOut(node.path("standsOut"))),
                node -> Stream.of(measuredBy(node.path("power"))));
        LinkedHashMap<String, List<String>> names = new LinkedHashMap<>();
        for (Function<JsonNode, Stream<String>> kind : kinds)
            for (JsonNode node : report.path("nodes"))
                kind.apply(node)
                        .filter(words -> !words.isEmpty())
                        .forEach(words -> names.computeIfAbsent(words, first -> new ArrayList<>())
                                .add(node.path("name").asText()));
        return names.entrySet().stream()
                .map(note -> String.join(", ", note.getValue()) + "  " + note.getKey())
                .toList();
    }

    private static String measuredBy(JsonNode power) {
        return power.has("wattsFrom") ? "watts: " + power.path("wattsFrom").asText() : "";
    }

    private static String standsOut(JsonNode usual) {
        List<String> words = new ArrayList<>();
        if (usual.has("load")) words.add(figure("load stands out (usual: %.0f %%)", usual.path("load"), 100));
        if (usual.has("watts")) words.add(figure("watts stand out (usual: %.1f W)", usual.path("watts"), 1));
        return String.join(", ", words);
    }

    private static String figure(String format, JsonNode value, double scale) {
        return value.isNumber() ? String.format(Locale.ROOT, format, value.asDouble() * scale) : "";
    }

    private static String battery(JsonNode power) {
        List<String> words = new ArrayList<>();
        if (power.has("charge")) words.add(figure("%.0f %%", power.path("charge"), 100));
        if (power.path("supply").asText().equals("BATTERY")) words.add("in use");
        if (power.path("supply").asText().equals("GRID")) words.add("on the grid");
        return String.join(", ", words);
    }

    /** How long the battery lasts: by the forecast, where there is one. */
    private static String lasts(JsonNode power, Instant now, ZoneId zone) {
        JsonNode left = power.path("secondsLeft");
        if (!power.has("leastCharge")) return left.isNumber() ? "battery lasts " + Learning.about(left.asLong()) : "";
        String lasts = "battery lasts " + (left.isNumber() ? "until " + clock(left, now, zone) : "the next 24 h");
        JsonNode sun = power.path("secondsToSun");
        return sun.asDouble() > 0 ? lasts + ", sun at " + clock(sun, now, zone) : lasts;
    }

    /** The time of day after so many seconds; forecasts reach no further than a day. */
    private static String clock(JsonNode seconds, Instant now, ZoneId zone) {
        return TIME_OF_DAY.format(now.plusSeconds(seconds.asLong()).atZone(zone));
    }

    private static String away(JsonNode node, Instant now, ZoneId zone) {
        if (node.has("givenUp")) return "  " + node.path("givenUp").asText();
        if (node.has("asleepUntil"))
            return "  sleeps until "
                    + MINUTE.format(
                            Instant.parse(node.path("asleepUntil").asText()).atZone(zone));
        if (!node.has("since")) return "  away";
        Instant since = Instant.parse(node.path("since").asText());
        return "  away since %s, for %s"
                .formatted(
                        MINUTE.format(since.atZone(zone)),
                        Learning.about(Duration.between(since, now).toSeconds()));
    }

    /** The rows with cells of one width a column; a row may end early. */
    private static List<String> aligned(List<List<String>> rows) {
        int[] widths = new int[HEAD.size()];
        for (List<String> row : rows.subList(1, rows.size()))
            for (int i = 0; i < row.size(); i++)
                widths[i] = Math.max(widths[i], row.get(i).length());
        for (int i = 0; i < widths.length; i++)
            if (widths[i] > 0) widths[i] = Math.max(widths[i], HEAD.get(i).length());
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < row.size(); i++)
                if (widths[i] > 0)
                    line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private static String energy(JsonNode energy) {
        double day = energy.path("joulesADay").asDouble();
        StringBuilder line = new StringBuilder(
                String.format(Locale.ROOT, "The fleet uses %s a day (%.2f kWh)", joules(day), day / 3.6e6));
        if (energy.has("joulesAnAnswer"))
            line.append(", ")
                    .append(joules(energy.path("joulesAnAnswer").asDouble()))
                    .append(" an answer");
        if (energy.has("joulesAClaim"))
            line.append(", ")
                    .append(joules(energy.path("joulesAClaim").asDouble()))
                    .append(" a promoted claim");
        String without = StreamSupport.stream(energy.path("without").spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.joining(", "));
        if (!without.isEmpty()) line.append("; not measured: ").append(without);
        return line.append('.').toString();
    }

    private static String joules(double joules) {
        if (joules >= 1e6) return String.format(Locale.ROOT, "%.1f MJ", joules / 1e6);
        return joules >= 1e3
                ? String.format(Locale.ROOT, "%.1f kJ", joules / 1e3)
                : String.format(Locale.ROOT, "%.0f J", joules);
    }
}
