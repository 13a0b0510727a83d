package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The kinship of two {@link Terms} in German, French or Spanish, which their stemmers do not see: forms and derivations of one word ("abgestimmt", "Abstimmung"; "cuesta",
 * "coste"), and German compounds ("kündigen", "Kündigungsfrist"). It also joins the stems of a word that was once taken for English, as a heading without a small word is.
 * No English terms are kin: there the sentence encoder does this. One serves one question, in one thread.
 */
public final class Kinship {

    /** Shorter beginnings and parts are too often those of other words. */
    public static final int SHORTEST = 4;

    /** Of a question so many terms have kin, the first: each costs a look at every term of every candidate, and its kin in all fields stay below the 1,024 clauses that Lucene takes. */
    public static final int MOST_TERMS = 12;

    /** From this share on a word counts as said. */
    public static final double NEAR = 0.6;

    /** Letters by which the shorter of two forms may go beyond what they have in common, and the longer. */
    private static final int ENDING = 2;

    private static final int LONG_ENDING = 5;

    // How much of a word is said by another form of it, by a compound with it, and by all its parts. Chosen.
    private static final double FORM = 0.9;
    private static final double DERIVED = 0.75;
    private static final double WITHIN = 0.75;
    private static final double PARTS = 0.9;

    private static final String SEPARABLE =
            "ab|an|auf|aus|bei|durch|ein|fest|frei|her|hin|hoch|mit|nach|statt|teil|um|unter|vor|weg|zu|zuruck|zusammen";
    private static final Pattern INFIXED = Pattern.compile("^(" + SEPARABLE + ")(?:ge|zu)(?=.{4})");
    private static final Pattern PREFIXED = Pattern.compile("^(" + SEPARABLE + ")(?=.{4})");
    private static final Pattern PARTICIPLE = Pattern.compile("^ge(?=.{4})");

    private final Language language;
    private final String term;
    private final String root;
    private final Map<String, Double> standIns;

    private final boolean exists;

    /** The candidates of one question have many terms in common. */
    private final Map<String, Tie> ties = new HashMap<>();

    /** The shares of the term that another says: as a whole, as its first part, as its last. */
    private record Tie(double whole, double beginning, double end) {}

    private Kinship(Language language, String term) {
        this.language = language;
        this.term = term;
        this.root = root(term);
        this.standIns = EverydayWords.of(language).standingFor(term);
        this.exists =
                language != Language.ENGLISH && isWord(term) && (term.length() >= SHORTEST || !standIns.isEmpty());
    }

    /** The kin of a {@code term} of a question in {@code language}. */
    public static Kinship of(Language language, String term) {
        return new Kinship(language, term);
    }

    /** Whether the term can have kin at all. */
    public boolean exists() {
        return exists;
    }

    private static boolean isWord(String term) {
        for (int at = 0; at < term.length(); at++) if (!Character.isLetter(term.charAt(at))) return false;
        return true;
    }

    /** Without what conjugation puts into a stem. */
    private String root(String stem) {
        return switch (language) {
            case GERMAN ->
                stem.contains("ge") || stem.contains("zu")
                        ? INFIXED.matcher(PARTICIPLE.matcher(stem).replaceFirst(""))
                                .replaceFirst("$1")
                        : stem;
            case SPANISH -> stem.replace("ue", "o").replace("ie", "e");
            case ENGLISH, FRENCH -> stem;
        };
    }

    /** How much of the term the {@code others} say together, 0 to 1: two of them may be the parts of a compound. */
    public double shareIn(Collection<String> others) {
        if (others.contains(term)) return 1;
        if (!exists) return 0;
        double best = 0;
        double beginning = 0;
        double end = 0;
        for (String other : others) {
            Tie tie = ties.computeIfAbsent(other, this::tie);
            best = Math.max(best, tie.whole);
            beginning = Math.max(beginning, tie.beginning);
            end = Math.max(end, tie.end);
        }
        return Math.max(best, Math.min(PARTS, beginning + end));
    }

    /** The same for one. */
    public double shareIn(String other) {
        return shareIn(List.of(other));
    }

    private Tie tie(String other) {
        double standIn = standIns.getOrDefault(other, 0.0);
        if (Math.min(term.length(), other.length()) < SHORTEST || language.isFunction(other) || !isWord(other))
            return new Tie(standIn, 0, 0);
        double part = language == Language.GERMAN ? (double) other.length() / term.length() : 0;
        return new Tie(
                Math.max(standIn, whole(other)), term.startsWith(other) ? part : 0, term.endsWith(other) ? part : 0);
    }

    private double whole(String other) {
        String theirs = root(other);
        double form = Math.max(form(term, other), form(root, theirs));
        if (form > 0 || language != Language.GERMAN) return form;
        String bare = root.endsWith("et") && root.length() >= SHORTEST + ENDING
                ? root.substring(0, root.length() - ENDING)
                : root;
        boolean within =
                theirs.startsWith(bare) || theirs.endsWith(bare) || bare.length() > SHORTEST && theirs.contains(bare);
        return within ? WITHIN : 0;
    }

    private static double form(String one, String other) {
        int shorter = Math.min(one.length(), other.length());
        int longer = Math.max(one.length(), other.length());
        int shared = 0;
        while (shared < shorter && one.charAt(shared) == other.charAt(shared)) shared++;
        if (shared < SHORTEST || shorter - shared > Math.min(ENDING, shared - SHORTEST)) return 0;
        if (longer - shared <= ENDING) return FORM;
        return longer - shared <= Math.min(LONG_ENDING, shared) ? DERIVED : 0;
    }

    /** Letters with which kin of the term begin, for looking them up; not all that begin so are kin. */
    public Set<String> beginnings() {
        Set<String> stems = new LinkedHashSet<>(List.of(term, root));
        if (language == Language.GERMAN) {
            stems.add("ge" + root);
            stems.add(PREFIXED.matcher(root).replaceFirst("$1ge"));
            stems.add(PREFIXED.matcher(root).replaceFirst("$1zu"));
        }
        if (language == Language.SPANISH) {
            stems.add(root.replaceFirst("o(?=[^aeiou]+$)", "ue"));
            stems.add(root.replaceFirst("e(?=[^aeiou]+$)", "ie"));
        }
        Set<String> beginnings = new LinkedHashSet<>();
        for (String stem : stems)
            if (stem.length() >= SHORTEST)
                beginnings.add(stem.substring(0, Math.max(SHORTEST, stem.length() - ENDING)));
        return beginnings;
    }

    /** The same for the letters with which they end. */
    public Set<String> endings() {
        return language == Language.GERMAN && term.length() >= SHORTEST
                ? new LinkedHashSet<>(List.of(term, root))
                : Set.of();
    }

    /** The further terms that may be kin: those that stand for it, its beginnings, and the ends of a compound. */
    public List<String> pieces() {
        List<String> pieces = new ArrayList<>(standIns.keySet());
        for (int length = term.length() - 1; length >= SHORTEST; length--) {
            pieces.add(term.substring(0, length));
            if (language == Language.GERMAN) pieces.add(term.substring(term.length() - length));
        }
        return pieces;
    }
}
