package dev.darm.cli.conversion;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lines between two rules at the top of a Markdown file that say what it is: {@code title}, {@code date}, {@code from}. */
final class FrontMatter {

    static final FrontMatter NONE = new FrontMatter(Map.of());

    private static final int LONGEST_VALUE = 300;

    private static final Pattern DAY = Pattern.compile("(?:199|2[01]\\d)\\d-\\d\\d-\\d\\d");

    private final Map<String, String> fields;

    private FrontMatter(Map<String, String> fields) {
        this.fields = fields;
    }

    static FrontMatter title(String title) {
        return NONE.with("title", title);
    }

    /** The same and one field more, unless its value is blank. */
    FrontMatter with(String field, String value) {
        String line = value.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        if (line.isEmpty()) return this;
        Map<String, String> more = new LinkedHashMap<>(fields);
        more.put(field, line.length() <= LONGEST_VALUE ? line : line.substring(0, LONGEST_VALUE - 1) + "…");
        return new FrontMatter(more);
    }

    /** The same with the day that {@code time} begins with, as in ISO 8601; programs that know none write 1970, or a year before. */
    FrontMatter dated(String time) {
        Matcher day = DAY.matcher(time.strip());
        return day.lookingAt() ? with("date", day.group()) : this;
    }

    /** As it stands in a file, with an empty line behind it; nothing when there is no field. */
    String text() {
        if (fields.isEmpty()) return "";
        StringBuilder text = new StringBuilder("---\n");
        fields.forEach((field, value) ->
                text.append(field).append(": ").append(quoted(value)).append('\n'));
        return text.append("---\n\n").toString();
    }

    /** In quotes where YAML would read it as anything but these words; without escapes, which not every reader knows. */
    private static String quoted(String value) {
        boolean plain = Character.isLetterOrDigit(value.charAt(0))
                && !value.contains(": ")
                && !value.contains(" #")
                && !value.endsWith(":");
        if (plain) return value;
        if (!value.contains("'")) return "'" + value + "'";
        return "\"" + value.replace('"', '\'').replace('\\', '/') + "\"";
    }
}
