package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ways in which an English claim has nearly all words of a question, and is on somebody or something else: a relative, a sister model, a namesake, or the same two the other way
 * round. Word scores and the reranker take these for answers. By words alone.
 */
final class MixUps {

    /** Words for one relative or pet, a group each. */
    private static final List<List<String>> RELATIVES = Pattern.compile(", ")
            .splitAsStream(
                    "mother mum mom, father dad, sister, brother, son, daughter, wife, husband, partner, friend, boss, colleague, neighbour neighbor, uncle, aunt, cousin"
                            + ", grandmother grandma, grandfather grandpa, customer, dog, cat")
            .map(MixUps::words)
            .toList();

    private static final Set<String> VARIANTS =
            Set.of("pro", "mini", "max", "plus", "lite", "air", "ultra", "slim", "xl", "se");

    private static final Set<String> AUXILIARIES =
            Set.of("is", "are", "was", "were", "has", "have", "had", "s", "he", "she");
    private static final Set<String> ARTICLES = Set.of("the", "a", "an", "my", "our");
    private static final Set<String> PREPOSITIONS = Set.of("to", "on", "for", "from");

    /** Verbs that hold both ways, or that may stand before their subject. */
    private static final Set<String> BOTH_WAYS = Set.copyOf(
            Terms.english(
                    "marry married meet met play border know date equal match join face resemble say said write wrote mean be"));

    private static final Pattern OF_THE_ASKER =
            Pattern.compile("(?i)^(?!how (?:do|can|should)|who ).*?\\b(?:i|my) (.++)");
    private static final Pattern DOES =
            Pattern.compile("(?i)(?:whom?|what|which|how much|how many)(?: \\p{L}++){0,2}? (?:does|did|do) (.++)");
    private static final Pattern WHO_DOES =
            Pattern.compile("(?i)(?:who|what) (\\p{L}++) (?:(?:to|on|for) )?(?:(?:the|my|our) )?([^?]++)\\??");
    private static final Pattern WHOSE =
            Pattern.compile("(?i)who(?: is| was|['\u2019]s) ([\\p{L} ]{2,40})['\u2019]s (\\p{L}++)\\??");
    private static final Pattern FULL_NAME = Pattern.compile("(?<=[\\p{Ll}?] )(\\p{Lu}\\p{Ll}++) (\\p{Lu}\\p{Ll}++)");

    private static final int LONGEST_SUBJECT = 3;

    private final String question;
    private final List<String> asked;
    private final List<Candidate> candidates;

    MixUps(String question, List<Candidate> candidates) {
        this.question = question.strip();
        this.asked = words(question);
        this.candidates = candidates;
    }

    /** Whether {@code candidate} is such a claim. */
    boolean has(Candidate candidate) {
        String text = candidate.claim().text();
        List<String> said = words(text);
        return isOfARelative(text)
                || isOfAVariant(said)
                || isOfASibling(said, candidate)
                || isOfANamesake(candidate)
                || isTheOtherWayRound(said);
    }

    /** "My sister is allergic to nuts" does not say what I am allergic to, nor my daughter. That my neighbour sells eggs does tell where I get some. */
    private boolean isOfARelative(String claim) {
        Matcher own = OF_THE_ASKER.matcher(question);
        if (!own.matches()) return false;
        List<String> said = words(claim.replaceAll("(?<=\\p{Ll} )\\p{Lu}\\p{Ll}++(?=[ :])", ""));
        int at = !said.isEmpty() && ARTICLES.contains(said.getFirst()) ? 1 : 0;
        if (at == said.size()) return false;
        String who = said.get(at);
        if (RELATIVES.stream().noneMatch(group -> group.contains(who) && Collections.disjoint(group, asked)))
            return false;
        List<String> told = said.stream()
                .skip(at + 1L)
                .dropWhile(AUXILIARIES::contains)
                .limit(1)
                .toList();
        List<String> wanted = words(own.group(1)).stream()
                .dropWhile(word ->
                        AUXILIARIES.contains(word) || RELATIVES.stream().anyMatch(group -> group.contains(word)))
                .limit(1)
                .toList();
        return !told.isEmpty() && !wanted.isEmpty() && areAlike(told.getFirst(), wanted.getFirst());
    }

    /** "The X200 Pro" for "the X200" or the other way, where memory knows both. */
    private boolean isOfAVariant(List<String> said) {
        for (int at = 0; at < asked.size(); at++) {
            String model = asked.get(at);
            if (!Question.hasDigit(model) || !said.contains(model)) continue;
            String variant = variant(asked, at);
            if (!has(said, model, variant)
                    && candidates.stream().anyMatch(one -> has(words(one.claim().text()), model, variant))) return true;
        }
        return false;
    }

    private static boolean has(List<String> words, String model, String variant) {
        for (int at = 0; at < words.size(); at++)
            if (words.get(at).equals(model) && variant(words, at).equals(variant)) return true;
        return false;
    }

    private static String variant(List<String> words, int model) {
        return model + 1 < words.size() && VARIANTS.contains(words.get(model + 1)) ? words.get(model + 1) : "";
    }

    /** "The Norbank savings account" for "the Norbank checking account", where memory knows both. Without the name before them the two words may mean the same. */
    private boolean isOfASibling(List<String> said, Candidate candidate) {
        for (int at = 1; at + 2 < asked.size(); at++) {
            List<String> thing = asked.subList(at, at + 3);
            int begins = said.indexOf(thing.getFirst());
            if (begins < 0
                    || begins + 2 >= said.size()
                    || !said.get(begins + 2).equals(thing.getLast())
                    || Terms.informative(String.join(" ", thing) + " " + said.get(begins + 1))
                                    .size()
                            < 4
                    || candidate.terms().containsAll(Terms.english(thing.get(1)))) continue;
            if (candidates.stream()
                    .anyMatch(
                            one -> Collections.indexOfSubList(words(one.claim().text()), thing) >= 0)) return true;
        }
        return false;
    }

    /** "She" or "Ivo" in a paragraph on Ivo Brandt is not Ivo Kessler. */
    private boolean isOfANamesake(Candidate candidate) {
        List<MatchResult> names = FULL_NAME.matcher(question).results().toList();
        if (names.size() != 1) return false;
        String paragraph = String.join(
                "\n",
                candidates.stream()
                        .filter(one -> one.sources()
                                .getFirst()
                                .passage()
                                .equals(candidate.sources().getFirst().passage()))
                        .map(one -> one.heading() + "\n" + one.claim().text())
                        .toList());
        MatchResult name = names.getFirst();
        return !paragraph.contains(name.group(2))
                && Pattern.compile("\\b" + name.group(1) + " \\p{Lu}\\p{Ll}")
                        .matcher(paragraph)
                        .find()
                && candidates.stream().anyMatch(one -> one.claim().text().contains(name.group()));
    }

    /** "Tilda reports to Bruno" says neither who reports to Tilda, nor to whom Bruno does. */
    private boolean isTheOtherWayRound(List<String> said) {
        Matcher does = DOES.matcher(question);
        if (does.matches()) return isObject(bare(words(does.group(1))), said);
        Matcher whose = WHOSE.matcher(question);
        if (whose.matches()) {
            List<String> owner = words(whose.group(1));
            return Collections.indexOfSubList(said, words(whose.group(1) + " is")) == 0
                    && Collections.lastIndexOfSubList(said, owner) == 0
                    && Collections.indexOfSubList(said, words("s " + whose.group(2))) > 0;
        }
        Matcher who = WHO_DOES.matcher(question);
        return who.matches() && isSubject(words(who.group(2)), who.group(1).toLowerCase(Locale.ROOT), said);
    }

    /** Whether the subject with which {@code clause} begins stands only behind its verb in {@code said}. */
    private static boolean isObject(List<String> clause, List<String> said) {
        for (int end = 1; end <= Math.min(LONGEST_SUBJECT, clause.size() - 1); end++) {
            List<String> subject = clause.subList(0, end);
            int verb = verb(said, clause.get(end));
            if (verb < 1 || Collections.indexOfSubList(said, subject) < verb) continue;
            List<String> behind = said.stream()
                    .skip(verb + 1L)
                    .dropWhile(PREPOSITIONS::contains)
                    .toList();
            if (Collections.indexOfSubList(bare(behind), subject) == 0
                    && !Terms.informative(String.join(" ", subject)).isEmpty()) return true;
        }
        return false;
    }

    /** Whether {@code object} does in {@code said} what the question has done to it. */
    private static boolean isSubject(List<String> object, String asked, List<String> said) {
        int verb = verb(said, asked);
        int at = Collections.indexOfSubList(said, object);
        if (verb < 1 || verb + 1 == said.size() || at < 0 || at != Collections.lastIndexOfSubList(said, object))
            return false;
        return said.get(verb + 1).equals("by") ? at == verb + 2 : at + object.size() == verb;
    }

    /** The only place of that verb in any of its forms; -1 where there is none, or where it holds both ways. */
    private static int verb(List<String> said, String verb) {
        List<String> stem = Terms.informative(verb);
        if (stem.isEmpty() || BOTH_WAYS.containsAll(stem)) return -1;
        List<String> forms = said.stream().filter(word -> areAlike(word, verb)).toList();
        return forms.size() == 1 ? said.indexOf(forms.getFirst()) : -1;
    }

    private static boolean areAlike(String one, String other) {
        return one.charAt(0) == other.charAt(0) && Terms.english(one).equals(Terms.english(other));
    }

    private static List<String> bare(List<String> words) {
        return words.stream().dropWhile(ARTICLES::contains).toList();
    }

    private static List<String> words(String text) {
        return WholeNames.wordsOf(text);
    }
}
