package dev.darm.memory.recall;

import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.Terms;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells where a task would pass for done: "To do: Repair the gutter" has all words of "Was the gutter repaired?", and is no answer to it. By words alone, in
 * English.
 */
public final class OpenTasks {

    /** Those of chores that do not end in -ed. */
    private static final String PARTICIPLES =
            "done|paid|sent|bought|sold|written|made|built|set|cut|put|read|fed|hung|laid|taken|given|chosen|found|swept|mown|sown|dug|drawn|shut|told|brought";

    /** Whether, when or by whom something was done. */
    private static final Pattern ASKS_IF_DONE = Pattern.compile(
            "(?i)\\s*+(?:(?:when )?(?:did|was|were|has|have|had) |who (?:did |has \\p{L}+ed |\\p{L}{2,}ed |sent |paid |bought |wrote |made )"
                    + "|(?:is|are) .{1,200} (?:\\p{L}{2,}ed|" + PARTICIPLES + ")(?: yet| already)?\\W*+$)");

    /** Words of a question on the task itself: "Did we agree to repair the gutter?" */
    private static final Pattern ON_THE_TASK = Pattern.compile(
            "(?i)\\b(?:tasks?|to-?dos?|to do|actions?|due|deadline|still|supposed|meant|(?:have|has|had) to|needs?|needed|wants?|wanted"
                    + "|plan|plans|planned|scheduled|agreed?|decided?|promised?|assigned|asked|volunteer(?:ed)?)\\b");

    /** At the beginning, or behind the place of a claim. An unticked box is read as "To do:". */
    private static final Pattern MARK =
            Pattern.compile("(?:^|: )(?:(?i:to[ -]?do|action item)|ACTION)(?: ?\\([^)]{1,40}\\))?: ");

    /** The innermost heading, perhaps before the date of its note. */
    private static final Pattern LIST = Pattern.compile(
            "(?i)(?:^| \u203A )(?:to[ -]?dos?(?: list)?|action items?|open tasks|next steps):?(?: \u203A \\d[^\u203A]*+)?$");

    /** Each mark and each such heading has one. */
    private static final Literals MAY_BE_MARKED =
            Literals.of("to do", "to-do", "todo", "action", "open tasks", "next steps");

    private static final Pattern TICKED_OFF = Pattern.compile(
            "(?i)(?:^|: )done: |[-\u2013\u2014(\\[;,.:\u2024] ?(?:done|completed|finished|closed|resolved)\\b(?! (?!on |by |in |at |last |yesterday|today|already)\\p{L})|[\u2713\u2714\u2705]");

    /** A box without a tick or with one, and the words behind it. */
    private static final Pattern BOX = Pattern.compile("(?:^|: )(?:To do|Done): (?!.*: (?:To do|Done): )(.*?)\\.?$");

    /** Below such a heading minutes also report what became of a task. */
    private static final Pattern REPORTS = Pattern.compile(
            "(?i)\\b(?:was|were|has|have|had|did|done|sent|paid|bought|wrote|made|(?<!\\b(?:the|an?|be) )\\p{L}+[^e\\W]ed)\\b");

    private static final Pattern WHO_HAS_THE_ROLE =
            Pattern.compile("(?i)\\s*+who(?: is|['\u2019]s) (?:the|our|my) (.{1,60}?)(?: (?:of|for|at|in|on) |\\W*+$)");

    private OpenTasks() {}

    /** Whether {@code question} asks who has a role, and {@code claim}, below {@code heading}, gives somebody a task without a word of that role. */
    public static boolean passesForARole(Question question, String claim, String heading) {
        Matcher role = WHO_HAS_THE_ROLE.matcher(question.text());
        return role.lookingAt()
                && isTask(claim, heading)
                && Collections.disjoint(Terms.informative(role.group(1)), Terms.informative(claim));
    }

    /** Whether {@code question} asks if something was done, and {@code claim}, below {@code heading}, only says that it is to be done. */
    public static boolean passesForDone(Question question, String claim, String heading) {
        return asksIfDone(question) && isTask(claim, heading);
    }

    /** The words behind the box of {@code claim}, ticked or not, in lower case; empty where it had none. */
    static Optional<String> boxed(String claim) {
        if (!claim.contains("To do: ") && !claim.contains("Done: ")) return Optional.empty();
        Matcher box = BOX.matcher(claim);
        return box.find() ? Optional.of(box.group(1).toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    /** Whether {@code heading} says that tasks follow. */
    static boolean headsTasks(String heading) {
        return MAY_BE_MARKED.in(heading) && LIST.matcher(heading).find();
    }

    static boolean isMarked(String claim) {
        return MAY_BE_MARKED.in(claim) && MARK.matcher(claim).find();
    }

    private static boolean asksIfDone(Question question) {
        return question.language() == Language.ENGLISH
                && ASKS_IF_DONE.matcher(question.text()).lookingAt()
                && !ON_THE_TASK.matcher(question.text()).find();
    }

    /** Whether {@code claim}, below {@code heading}, says that something is to be done. */
    static boolean isTask(String claim, String heading) {
        boolean listed = isMarked(claim)
                || headsTasks(heading) && !REPORTS.matcher(claim).find();
        return listed && !TICKED_OFF.matcher(claim).find();
    }
}
