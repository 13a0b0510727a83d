package dev.darm.memory.encoding;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The headings above a sentence, as far as they tell which of several things it speaks of: "The pool opens at 6" under "Hotel Seeblick" and "The pool opens
 * at 8" under "Hotel Alpenblick" are both true.
 */
public final class HeadingScope {

    private static final Pattern YEAR = Pattern.compile("(?:1[89]|20)\\d\\d");

    private static final Pattern TOLD_AT = Pattern.compile("(?:^| \u203A )\\d{4}-\\d\\d-\\d\\dT[\\d:]+Z$");

    /** Words for kinds of texts, whatever they speak of. */
    private static final Set<String> TEXTS = terms("""
            note notes letter mail email message minutes meeting info information guide manual list faq handbook readme wiki general misc
            contacts todo plan plans ideas summary overview prices fees hours times opening contact news newsletter website page daily journal diary inbox
            facts budget report flyer chat schedule calendar programme rules leaflet brochure memo document paper file text life leisure family""");

    /** Words that tell a case of one thing from another. */
    private static final Set<String> CASES = terms("""
            summer winter spring autumn season children kids adults students seniors members guests weekend weekdays holiday holidays draft example archive former
            sommer winter kinder erwachsene ferien enfants adultes vacances ete hiver ninos adultos verano invierno vacaciones""");

    private final Givens dates;
    private final Set<String> terms;

    private HeadingScope(String heading, Set<String> said) {
        // the day on which it was written tells no thing
        this.dates = Givens.of(Saying.plain(heading));
        this.terms = new HashSet<>(Terms.informative(dates.words()));
        terms.removeAll(said);
    }

    /** Whether {@code text} below {@code heading} and {@code other} below {@code otherHeading} speak of the same and cannot both be true. */
    public static boolean disagree(String heading, String text, String otherHeading, String other) {
        return mayDisagree(text, other) && !tellApart(heading, text, otherHeading, other);
    }

    /** Whether they do under some headings, which hardly any two sentences do. */
    public static boolean mayDisagree(String text, String other) {
        // two remarks may tell two cases apart: "…; for children", "…; for adults"
        boolean oneRemark = text.contains("; ") != other.contains("; ");
        Saying said = Saying.of(text);
        return said.isSure() && said.disagrees(Saying.of(other)) && !Particular.nameOneHolder(text, other)
                || oneRemark && withoutRemark(text).disagrees(withoutRemark(other))
                || Particular.differ(text, other);
    }

    /**
     * The heading under which to hold an agent's word against what stands below {@code other}. One that says no more than when it was told speaks of what the
     * other does, so that it is not shown as true beside a document that says otherwise.
     */
    public static String ofWord(String heading, String other) {
        String about = withoutTime(heading);
        return about.isEmpty() ? withoutTime(other) : about;
    }

    /** The second at which a word was told would set any two words apart. */
    private static String withoutTime(String heading) {
        return TOLD_AT.matcher(heading).replaceFirst("");
    }

    private static Saying withoutRemark(String text) {
        int remark = text.indexOf("; ");
        return Saying.of(remark < 0 ? text : text.substring(0, remark) + ".");
    }

    /** Whether what {@code text} says below {@code heading} and {@code other} below {@code otherHeading} may be of two things. */
    static boolean tellApart(String heading, String text, String otherHeading, String other) {
        // too long to be compared by words, so only the same heading surely leads to the same thing
        if (Math.max(heading.length(), otherHeading.length()) > Saying.LONGEST) return !heading.equals(otherHeading);
        Set<String> said = new HashSet<>(Terms.of(text));
        said.retainAll(Terms.of(other));
        return new HeadingScope(heading, said).differ(new HeadingScope(otherHeading, said));
    }

    private boolean differ(HeadingScope other) {
        Set<String> both = new HashSet<>(terms);
        both.retainAll(other.terms);
        Set<String> either = new HashSet<>(terms);
        either.addAll(other.terms);
        either.removeAll(both);
        if (either.isEmpty()) return !period().equals(other.period());
        if (either.stream()
                .anyMatch(term -> CASES.contains(term) || YEAR.matcher(term).matches())) return true;
        // "North pump" and "South pump", or "Prices" and "Prices of the sauna"
        if (!both.isEmpty() && !TEXTS.containsAll(either)) return true;
        return !isText() || !other.isText() || !period().equals(other.period());
    }

    /** Whether nothing but a kind of text can be told from it: "Town newsletter", or no heading at all. */
    private boolean isText() {
        return terms.isEmpty() || terms.stream().anyMatch(TEXTS::contains);
    }

    /** The month or the day of the week that it is on; empty where a whole date says when it was written. */
    private Map<String, List<String>> period() {
        return dates.named().containsKey("day") ? Map.of() : dates.named();
    }

    private static Set<String> terms(String words) {
        Set<String> terms = new HashSet<>();
        for (String word : StopWords.words(words)) terms.addAll(Terms.of(word));
        return terms;
    }
}
