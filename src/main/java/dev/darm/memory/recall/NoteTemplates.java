package dev.darm.memory.recall;

import java.util.regex.Pattern;

/** Tells the patterns from which Obsidian, Logseq and their kin make notes: a line of one says what a note will look like, not what is so. */
public final class NoteTemplates {

    private static final Pattern FOLDER = Pattern.compile("(?i)(?:^|/)_?templates/");

    /** Logseq keeps its patterns among the other pages, in blocks with the property {@code template}. */
    private static final Pattern OF_LOGSEQ = Pattern.compile("(?:^|/)(?:pages|journals)/");

    /** The property comes first, or behind a block of the same name: "Redesign the mail template: header" is prose. */
    private static final Pattern BELOW_THE_PROPERTY = Pattern.compile(
            "(?i)^(?:template: [^:]{1,120}|([^:]{1,60}) template: \\1(?: template-including-parent)?)(?:: (?:true|false))?: To do: ");

    /** A place that the program fills in, by a name that only such programs have. */
    private static final Pattern OF_A_PROGRAM = Pattern.compile(
            "\\{\\{(?:date|title|time)\\b|<% ?(?:tp\\.|(?:current page|today|time|tomorrow|yesterday) ?%>)");

    private static final Pattern TO_BE_FILLED = Pattern.compile("\\{\\{ ?\\p{L}[^{}]{0,60}}}|<%[^%]{1,80}%>");
    private static final Pattern QUOTED = Pattern.compile("`[^`]*+`|\"[^\"]*+\"|“[^”]{0,300}+”");
    private static final Pattern OF_THE_MATTER =
            Pattern.compile("(?i)templat|placeholder|variable|insert|syntax|\\{\\{|<%");

    private NoteTemplates() {}

    /** Whether {@code claim} is of a pattern, so that its task or day is nobody's. */
    static boolean have(Candidate claim) {
        String uri = claim.sources().getFirst().uri();
        String text = claim.claim().text();
        return FOLDER.matcher(uri).find()
                || OF_A_PROGRAM.matcher(claim.heading() + text).find()
                || OF_LOGSEQ.matcher(uri).find()
                        && BELOW_THE_PROPERTY.matcher(text).find();
    }

    /** Whether {@code claim} is a line of a pattern with a place that is still to be filled in, and {@code question} is not about such places. */
    public static boolean leaveOpen(Candidate claim, Question question) {
        String text = claim.claim().text();
        if (!text.contains("{{") && !text.contains("<%")) return false;
        String uri = claim.sources().getFirst().uri();
        return (FOLDER.matcher(uri).find() || OF_LOGSEQ.matcher(uri).find() && have(claim))
                && TO_BE_FILLED.matcher(QUOTED.matcher(text).replaceAll("")).find()
                && !OF_THE_MATTER.matcher(question.text()).find();
    }
}
