package dev.darm.memory.encoding;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A change that a sentence tells of itself: "The party moved to Saturday" outdates "The party is on Friday", whichever was written first. By words alone.
 *
 * @param thing the words for what is no longer as it was, in lower case and without articles
 */
public record Change(String thing) {

    /** The English months in lower case, as alternatives of a regular expression. */
    public static final String MONTHS =
            "january|february|march|april|may|june|july|august|september|october|november|december";

    /** The names of days and months, as alternatives of a pattern for text in lower case. */
    public static final String DAYS = MONTHS + """
            |monday|tuesday|wednesday|thursday|friday|saturday|sunday
            |januar|februar|m\u00E4rz|mai|juni|juli|oktober|dezember|montags?|dienstags?|mittwochs?|donnerstags?|freitags?|samstags?|sonntags?
            |janvier|f\u00E9vrier|mars|avril|juin|juillet|ao\u00FBt|septembre|octobre|novembre|d\u00E9cembre|lundi|mardi|mercredi|jeudi|vendredi|samedi|dimanche
            |enero|febrero|marzo|abril|mayo|junio|julio|agosto|septiembre|octubre|noviembre|diciembre|lunes|martes|mi\u00E9rcoles|jueves|viernes|s\u00E1bado|domingo
            """.replaceAll("\\s", "");

    private static final Pattern TIME =
            Pattern.compile("(?<![\\p{L}\\p{N}])(?:" + DAYS + "|\\d{1,2}[:.]\\d{2})(?![\\p{L}\\p{N}])");

    private static final Pattern VALUE =
            Pattern.compile("(?<![\\p{L}\\p{N}])(?:" + DAYS + "|am|pm)(?![\\p{L}\\p{N}])|\\p{N}++(?:[.,:]\\p{N}++)*+");

    /** Words by which a sentence tells of a change. */
    private static final Set<String> TOLD = StopWords.words("""
            moved postponed rescheduled shifted changed switched now verschoben verlegt vorverlegt vorgezogen
            ge\u00E4ndert umgezogen jetzt nun aplazado aplazada trasladado trasladada adelantado adelantada cambiado
            cambiada ahora report\u00E9 report\u00E9e d\u00E9plac\u00E9 d\u00E9plac\u00E9e avanc\u00E9 avanc\u00E9e
            d\u00E9sormais maintenant
            """);

    /** Words by which a sentence says that there is nothing any more. */
    private static final Set<String> OVER = StopWords.words("""
            cancelled canceled abgesagt gestrichen entfällt fällt ausgefallen cancelado cancelada suspendido
            suspendida annul\u00E9 annul\u00E9e
            """);

    /** Verbs behind what a sentence speaks of. */
    private static final Set<String> VERBS = StopWords.words("""
            is are was were will has have takes happens starts begins opens closes ends meets stands lies hangs lives
            runs sits belongs arrives leaves ist sind war wird wurde wurden hat findet beginnt endet steht liegt
            h\u00E4ngt wohnt l\u00E4uft es est\u00E1 est\u00E1n fue ser\u00E1 ha empieza se est sont sera a commence
            """);

    /** Words before what was changed: "we moved the party". */
    private static final Set<String> CHANGED =
            StopWords.words("moved postponed rescheduled shifted changed switched haben hemos avons");

    /** Words behind it there: "the party to Saturday". */
    private static final Set<String> TO =
            StopWords.words("to from until till into auf nach von in al a del au \u00E0 du");

    private static final Set<String> ARTICLES =
            StopWords.words("the our der die das den unser unsere el la los las le les l");

    /** The words before a change that has not happened. */
    private static final Pattern UNREAL = Pattern.compile(
            "(?:if|unless|wenn|falls) .*|.* (?:(?:not|t|never|nicht)(?: yet)?(?: be| been)?|(?:may|might|can|could|cannot) be)");

    /** Words before a sentence that says something anew. Some say that what was said before was wrong. */
    private static final Pattern LABEL = Pattern.compile(
            "(?iu)(?:(?<wrong>correction|korrektur|correcci\u00F3n|rectificatif|my mistake|i was wrong)|update|edit|nachtrag|actually|sorry) ?[,:] ++");

    private static final int LONGEST_THING = 6;

    /** The change that {@code sentence} tells of. */
    public static Optional<Change> in(String sentence) {
        List<String> words = words(unlabelled(sentence));
        if (words.stream().noneMatch(word -> TOLD.contains(word) || OVER.contains(word)) || isOnlyThoughtOf(words))
            return Optional.empty();
        for (int i = 0; i < Math.min(LONGEST_THING, words.size()); i++) {
            String word = words.get(i);
            if (CHANGED.contains(word)) {
                int to = i + 1;
                while (to < words.size() && !TO.contains(words.get(to))) to++;
                if (to < words.size() && to > i + 1 && to <= i + 1 + LONGEST_THING)
                    return Optional.of(thing(words, i + 1, to));
            }
            if (TOLD.contains(word) || OVER.contains(word) || VERBS.contains(word))
                return i == 0 ? Optional.empty() : Optional.of(thing(words, 0, i));
        }
        return Optional.empty();
    }

    /** {@code sentence} without "Correction:", "Update:" or the like before it. */
    public static String unlabelled(String sentence) {
        Matcher label = LABEL.matcher(sentence);
        return label.lookingAt() ? sentence.substring(label.end()) : sentence;
    }

    /** Whether {@code sentence} says that it puts another right, which is therefore older. */
    public static boolean corrects(String sentence) {
        Matcher label = LABEL.matcher(sentence);
        return label.lookingAt() && label.group("wrong") != null;
    }

    /** The thing that it then speaks of, where that is plain. */
    public static Optional<Change> corrected(String sentence) {
        return corrects(sentence)
                ? Optional.of(subject(unlabelled(sentence)))
                        .filter(thing -> !thing.isEmpty())
                        .map(Change::new)
                : Optional.empty();
    }

    /** The thing that {@code sentence} speaks of, as {@link #thing} names it; empty where that is not plain. */
    public static String subject(String sentence) {
        List<String> words = words(sentence);
        for (int i = 1; i <= Math.min(LONGEST_THING, words.size() - 1); i++)
            if (VERBS.contains(words.get(i))) return thing(words, 0, i).thing;
        return "";
    }

    /**
     * Whether what {@code other} says is over when {@code sentence} is true: both speak of one thing, and both tell a time or neither does, or the thing was called
     * off.
     */
    public static boolean outdates(String sentence, String other) {
        return in(sentence)
                        .filter(change -> change.thing.equals(subject(other)))
                        .isPresent()
                && in(other).isEmpty()
                && (callsOff(sentence) || tellsTime(sentence) == tellsTime(other));
    }

    /** {@code text} without its days, months and numbers: what it speaks of, and not when or how much. */
    public static String withoutValues(String text) {
        return VALUE.matcher(text.toLowerCase(Locale.ROOT)).replaceAll(" ");
    }

    /** Whether {@code sentence} says that something was called off. */
    public static boolean callsOff(String sentence) {
        List<String> words = words(sentence);
        return words.stream().anyMatch(OVER::contains) && !isOnlyThoughtOf(words);
    }

    /** Whether the change in {@code sentence} has not happened: "is not cancelled", "may be postponed", "is cancelled if it rains". */
    public static boolean isOnlyThoughtOf(String sentence) {
        return isOnlyThoughtOf(words(sentence));
    }

    private static boolean isOnlyThoughtOf(List<String> words) {
        for (int at = 0; at < words.size(); at++) {
            if (!OVER.contains(words.get(at)) && !CHANGED.contains(words.get(at))) continue;
            return UNREAL.matcher(String.join(" ", words.subList(0, at))).matches()
                    || at + 1 < words.size() && words.get(at + 1).matches("if|unless|wenn|falls");
        }
        return false;
    }

    private static boolean tellsTime(String sentence) {
        return TIME.matcher(sentence.toLowerCase(Locale.ROOT)).find();
    }

    private static Change thing(List<String> words, int from, int to) {
        return new Change(String.join(" ", words.subList(from, to)));
    }

    private static List<String> words(String text) {
        return Texts.lowerCaseWords(text).stream()
                .filter(word -> !ARTICLES.contains(word))
                .toList();
    }
}
