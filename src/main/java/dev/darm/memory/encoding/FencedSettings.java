package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Settings between fences, in YAML or as lines of {@code key = value}, as {@linkplain RecordPassages records}: notes on a service often have its port nowhere else. */
final class FencedSettings {

    /** A longer one is a whole file that was pasted. */
    private static final int MOST_LINES = 120;

    private static final Pattern YAML = Pattern.compile("(?i)\\s*+(?:```|~~~)\\s*+ya?ml\\b.*");
    private static final Pattern PAIRS =
            Pattern.compile("(?i)\\s*+(?:```|~~~)\\s*+(?:(?:ini|toml|conf|cfg|env|dotenv|properties|systemd)\\b.*)?");

    private static final Pattern SECTION = Pattern.compile("\\[{1,2}([^\\[\\]]{1,80})]{1,2}");
    private static final Pattern PAIR = Pattern.compile("([\\p{L}_][\\w.-]{0,79}) {0,40}= ?(.{0,300})");

    private FencedSettings() {}

    /** Those of a passage that is code; none where that is something else. */
    static List<Passage> of(Passage code) {
        List<String> lines = code.text().lines().toList();
        if (lines.size() < 3 || lines.size() > MOST_LINES) return List.of();
        List<String> inner = lines.subList(1, lines.size() - 1);
        Optional<List<Value>> values = YAML.matcher(lines.getFirst()).matches()
                ? YamlRecords.values(inner)
                : PAIRS.matcher(lines.getFirst()).matches() ? pairs(inner) : Optional.empty();
        return RecordPassages.under(code.uri(), Headings.split(code.heading()), values.orElse(List.of())).stream()
                .map(one -> new Passage(
                        one.uri(), code.firstLine() + one.firstLine(), one.heading(), one.text(), one.triple()))
                .toList();
    }

    /** Empty unless each line is a pair, a section or a comment. */
    private static Optional<List<Value>> pairs(List<String> lines) {
        List<Value> sections = new ArrayList<>();
        List<Value.Field> fields = new ArrayList<>();
        String name = "";
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at).strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) continue;
            Matcher section = SECTION.matcher(line);
            Matcher pair = PAIR.matcher(line);
            if (section.matches()) {
                section(name, fields).ifPresent(sections::add);
                fields.clear();
                name = section.group(1);
            } else if (pair.matches() && !line.endsWith(";")) {
                fields.add(new Value.Field(pair.group(1), new Value.Scalar(at + 1, pair.group(2))));
            } else return Optional.empty();
        }
        section(name, fields).ifPresent(sections::add);
        return Optional.of(sections);
    }

    private static Optional<Value> section(String name, List<Value.Field> fields) {
        if (fields.isEmpty()) return Optional.empty();
        int line = fields.getFirst().value().line();
        Value all = new Value.Fields(line, List.copyOf(fields));
        return Optional.of(name.isEmpty() ? all : new Value.Fields(line, List.of(new Value.Field(name, all))));
    }
}
