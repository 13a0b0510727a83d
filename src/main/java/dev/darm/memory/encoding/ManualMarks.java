package dev.darm.memory.encoding;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines by which programs for manuals (GitBook, Docusaurus, MkDocs, Hugo, Jekyll) begin and end hints, tabs and the like in Markdown.
 * Such a line says nothing itself but the title of what is in between.
 */
final class ManualMarks {

    /**
     * A line that begins or ends something.
     *
     * @param title of what begins; empty when it has none, and where something ends
     * @param indented whether what belongs to it stands below it, indented by four
     */
    record Mark(String title, boolean indented) {}

    private static final int LONGEST = 500;

    /** {@code {% tab title="Windows" %}}, {@code {{< tab name="Windows" >}}}. */
    private static final Pattern TEMPLATE = Pattern.compile("\\s*\\{(?:%[^%]*%|\\{[<%].*?[>%]})}\\s*");

    /** {@code <TabItem value="win" label="Windows">}. */
    private static final Pattern COMPONENT = Pattern.compile("\\s*</?[A-Z][A-Za-z0-9.]*(?:\\s[^<>]*)?/?>\\s*");

    private static final Pattern TITLE =
            Pattern.compile("\\b(?:title|label|name|summary)\\s*=\\s*[\"']([^\"']{1,200})[\"']");

    /** {@code :::tip[Title]}, {@code :::tip Title}, <code>:::card[Title]{icon="boat"}</code>, {@code :::}. */
    private static final Pattern COLONS =
            Pattern.compile("\\s*:{3,}\\s*(?:[\\w-]+)?(?:\\[([^]]*)]|\\s+(\\S.*))?(?:\\{[^{}]*})?\\s*");

    /** {@code !!! note "Title"}, {@code ??? note}, {@code === "Windows"}. */
    private static final Pattern INDENTED =
            Pattern.compile("\\s*(?:(?:!!!|\\?\\?\\?\\+?)\\s+[\\w -]+(?:\"([^\"]*)\")?|===[!+]?\\s+\"([^\"]*)\")\\s*");

    /** Code of a page that is a program as well: {@code import Tabs from '@theme/Tabs';}. */
    private static final Pattern IMPORT = Pattern.compile("import\\s.{1,200}\\sfrom\\s+['\"][^'\"]+['\"];?\\s*");

    private ManualMarks() {}

    static Optional<Mark> of(String line) {
        String start = line.stripLeading();
        if (start.isEmpty() || line.length() > LONGEST || "{<:!?=i".indexOf(start.charAt(0)) < 0)
            return Optional.empty();
        if (TEMPLATE.matcher(line).matches() || COMPONENT.matcher(line).matches()) {
            Matcher title = TITLE.matcher(line);
            return Optional.of(new Mark(title.find() ? title.group(1) : "", false));
        }
        Matcher colons = COLONS.matcher(line);
        if (colons.matches()) return Optional.of(new Mark(first(colons), false));
        Matcher indented = INDENTED.matcher(line);
        if (indented.matches()) return Optional.of(new Mark(first(indented), true));
        return IMPORT.matcher(line).matches() ? Optional.of(new Mark("", false)) : Optional.empty();
    }

    private static String first(Matcher found) {
        String title = found.group(1) != null ? found.group(1) : found.group(2);
        Matcher named = TITLE.matcher(found.group());
        if (title == null && named.find()) return named.group(1);
        if (title == null) return NoteMarks.warning(found.group().replaceAll("\\{.*|\\P{L}", ""));
        return title.startsWith("{") ? "" : title.strip();
    }
}
