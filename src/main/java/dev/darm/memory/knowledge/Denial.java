package dev.darm.memory.knowledge;

import static dev.darm.memory.knowledge.TraitReader.lower;
import static dev.darm.memory.knowledge.TraitReader.words;

import dev.darm.memory.encoding.CommonWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads a short sentence as the same words affirmed or denied: "Stowly needs a key", "Stowly needs no key" and "Stowly doesn't need a key". Part of the
 * fourth version of the claim reader: what it makes of a text must never change.
 */
final class Denial {

    private static final int FEWEST_WORDS = 3;
    private static final int MOST_WORDS = 14;
    private static final Set<String> NOT = words("not no never");
    private static final Set<String> LEFT_OUT = words("a an the do does anymore");
    private static final List<String> UNTRUE = List.of("It", "is", "not", "true", "that");

    private static final List<String> ENDINGS = List.of("ies", "ied", "es", "ed", "s", "e", "y");

    private Denial() {}

    /** The trait whose value is whether the sentence is so; none for one on no name, or with two denials. */
    static Optional<Trait> in(List<String> sentence) {
        boolean untrue = sentence.size() > UNTRUE.size()
                && sentence.subList(0, UNTRUE.size()).equals(UNTRUE);
        List<String> all = untrue ? sentence.subList(UNTRUE.size(), sentence.size()) : sentence;
        if (all.size() < FEWEST_WORDS || all.size() > MOST_WORDS || !beginsWithName(all)) return Optional.empty();
        List<String> kept = new ArrayList<>();
        int denials = untrue ? 1 : 0;
        boolean past = false;
        String before = "";
        for (String written : all) {
            String word = lower(written);
            if (word.endsWith(",") || word.equals("and")) return Optional.empty();
            if (word.equals("cannot") || word.endsWith("n't")) {
                denials++;
                word = word.startsWith("can")
                        ? "can"
                        : word.equals("won't") ? "will" : word.substring(0, word.length() - "n't".length());
            }
            past |= word.equals("did") || word.endsWith("ed");
            if (NOT.contains(word)) denials++;
            else if (!LEFT_OUT.contains(word) && !word.equals("did") && !(word.equals("longer") && before.equals("no")))
                kept.add(stem(word));
            before = word;
        }
        if (denials > 1 || kept.size() < 2) return Optional.empty();
        return Optional.of(new Trait(
                new Statement.Slot(String.join(" ", kept), past ? "so then" : "so"),
                "",
                new TraitValue.Truth(denials == 0)));
    }

    /** "Users can log in" is said of other users in each manual. */
    private static boolean beginsWithName(List<String> words) {
        String first = words.getFirst();
        if (first.equals("There")) return TraitReader.isNamed(List.of("the", words.getLast()));
        if (TraitReader.isOrder(words)) return false;
        boolean second = Character.isUpperCase(words.get(1).codePointAt(0));
        boolean noun = !lower(first).equals("the") && CommonWords.has(lower(first))
                || first.endsWith("ing")
                || first.endsWith("s") && !first.matches(".*[su'oi]s");
        return TraitReader.isNamed(words.subList(0, lower(first).equals("the") ? FEWEST_WORDS : 1))
                && (second || !noun);
    }

    /** Enough to make "supports", "supported" and "support" one. */
    private static String stem(String word) {
        if (word.equals("has")) return "hav";
        if (word.length() <= FEWEST_WORDS || !Character.isLetter(word.charAt(word.length() - 2))) return word;
        for (String end : ENDINGS)
            if (word.endsWith(end) && !word.endsWith("ss")) return word.substring(0, word.length() - end.length());
        return word;
    }
}
