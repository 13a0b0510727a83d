package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Settings between fences, in YAML or as lines of {@code key = value} or {@code key: value}, as {@linkplain RecordPassages records}: notes on a service often have its port nowhere else. */
final class FencedSettings {

    /** A longer one is a whole file that was pasted. */
    private static final int MOST_LINES = 120;

    private static final Pattern YAML = Pattern.compile("(?i)ya?ml\\b.*");
    private static final Pattern PAIRS =
            Pattern.compile("(?i)(?:(?:ini|toml|conf|cfg|env|dotenv|properties|systemd|te?xt)\\b.*)?");

    private static final Pattern SECTION = Pattern.compile("\\[{1,2}([^\\[\\]]{1,80})]{1,2}");
    private static final Pattern PAIR =
            Pattern.compile("([\\p{L}_][\\p{L}\\p{N}_. /()-]{0,79}?) {0,40}(?:= ?|: +|:$)(.{0,300})");

    private FencedSettings() {}

    /**
     * Those of {@code code}, which begins on {@code line} under {@code headings}; none where it is something else.
     *
     * @param language as its fence names it, which often is none
     */
    static List<Passage> of(String uri, List<String> headings, String language, List<String> code, int line) {
        if (code.size() > MOST_LINES) return List.of();
        List<String> lines = String.join("\n", code).stripIndent().lines().toList();
        boolean nested = lines.stream().anyMatch(one -> !one.isBlank() && BlockMarks.indent(one) > 0);
        Optional<List<Value>> values = YAML.matcher(language).matches() || language.isEmpty() && nested
                ? YamlRecords.values(lines).filter(all -> all.stream().noneMatch(Value.Scalar.class::isInstance))
                : PAIRS.matcher(language).matches() ? pairs(lines) : Optional.empty();
        return RecordPassages.under(uri, headings, values.orElse(List.of())).stream()
                .map(one -> new Passage(uri, line - 1 + one.firstLine(), one.heading(), one.text(), one.triple()))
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
