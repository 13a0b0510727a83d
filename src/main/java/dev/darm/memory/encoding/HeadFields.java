package dev.darm.memory.encoding;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fields at the head of reStructuredText (Docutils, "Bibliographic Fields") and of AsciiDoc, which date a document as front matter does.
 *
 * @param lines of the document, as many as they were, with those fields as "Author: Ann Lee"
 * @param day empty where no field names one
 */
record HeadFields(List<String> lines, Optional<LocalDate> day) {

    private static final int LONGEST_LINE = 1000;

    private static final Pattern FIELD = Pattern.compile(":(?<key>\\p{L}[\\p{L} _-]{0,40}+):(?:\\s++(?<value>.*))?");
    private static final Pattern OF_A_DAY = Pattern.compile("(?i)(?:rev|doc)?date|created|datum");

    /** They tell Sphinx what to do with the page. */
    private static final Pattern OF_A_PROGRAM = Pattern.compile("tocdepth|orphan|nosearch|nocomments");

    /** A keyword that a version control system fills in: {@code $Revision: 12 $}, or {@code $Revision$} before it has. */
    private static final Pattern KEYWORD = Pattern.compile("\\$\\p{Alpha}{2,20}+(?::{1,2}+(?<value>[^$]*+))?\\$");

    /** AsciiDoc's line below that of the authors: "v1.2, 2026-03-04: first print". */
    private static final Pattern REVISION =
            Pattern.compile("(?:[\\p{L} ]{0,12}+\\d[\\w.-]{0,20}+, )?(?<day>[\\p{L}\\d ,./-]{8,30}+)(?::.*)?");

    private static final Pattern RULE = Pattern.compile("(\\p{Punct})\\1{2,}+");

    /** @param plain as {@link RestructuredText#plain} gives them */
    static HeadFields ofRestructuredText(List<String> plain) {
        List<String> lines = new ArrayList<>(plain);
        Optional<LocalDate> day = Optional.empty();
        int titles = 0;
        for (int at = 0; at < lines.size(); at++) {
            String line = lines.get(at).stripTrailing();
            Matcher field = FIELD.matcher(line);
            if (line.length() <= LONGEST_LINE && field.matches()) {
                int end = BlockMarks.behindIndented(lines, at + 1, 0);
                String value = value(field);
                Optional<LocalDate> named = day(field);
                day = day.isPresent() ? day : named;
                // the second of a commit is of no use to a reader
                boolean silent = named.isPresent() && line.endsWith("$")
                        || value.isEmpty() && end == at + 1
                        || OF_A_PROGRAM.matcher(field.group("key")).matches();
                lines.set(at, silent ? "" : (field.group("key") + ": " + value).strip());
                at = end - 1;
            } else if (!line.isEmpty()) {
                // further down, below more than a title and a subtitle, they are those of a section
                if (++titles > 2
                        || ++at == lines.size()
                        || !RULE.matcher(lines.get(at)).matches()) break;
            }
        }
        return new HeadFields(lines, day);
    }

    /** The day that the header of AsciiDoc names, which ends at the first blank line behind the title. */
    static Optional<LocalDate> dayOfAsciiDoc(List<String> lines) {
        int read = 0;
        for (String written : lines) {
            String line = written.stripTrailing();
            if (line.isEmpty() && read > 0 || line.length() > LONGEST_LINE) break;
            if (line.isEmpty()
                    || line.startsWith("//")
                    || line.startsWith("[")
                    || RULE.matcher(line).matches()) continue;
            Matcher field = FIELD.matcher(line);
            Matcher revision = REVISION.matcher(line);
            Optional<LocalDate> day = Optional.empty();
            if (field.matches()) day = day(field);
            else if (++read == 1 && !line.startsWith("= ")) break;
            else if (read == 3 && revision.matches()) day = NoteDate.ofField(revision.group("day"));
            if (day.isPresent()) return day;
        }
        return Optional.empty();
    }

    private static String value(Matcher field) {
        return field.group("value") == null
                ? ""
                : KEYWORD.matcher(field.group("value")).replaceAll("${value}").strip();
    }

    private static Optional<LocalDate> day(Matcher field) {
        return OF_A_DAY.matcher(field.group("key")).matches() ? NoteDate.ofField(value(field)) : Optional.empty();
    }
}
