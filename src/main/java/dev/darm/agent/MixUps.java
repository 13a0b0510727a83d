package dev.darm.agent;

import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The ways in which an English claim has nearly all words of a question, and is on somebody or something else: a relative, a sister model, a namesake, or the same two the other way
 * round. Word scores and the reranker take these for answers. By words alone.
 */
final class MixUps {

    /** Words for one relative or pet, a group each. */
    private static final List<List<String>> RELATIVES = Pattern.compile(", ")
            .splitAsStream(
                    "mother mum mom, father dad, sister, brother, son, daughter, wife partner, husband partner, friend, boss, colleague, neighbour neighbor, uncle, aunt, cousin"
                            + ", grandmother grandma, grandfather grandpa, customer, dog, cat")
            .map(MixUps::words)
            .toList();

    private static final Set<String> PARENTS = Set.of("mum", "mom", "dad", "grandma", "grandpa");

    /** A model, and the word for its variant where it has one. */
    private static final Pattern MODEL = Pattern.compile(
            "(?<![\\p{L}\\p{N}])(\\p{L}*+\\d[\\p{L}\\p{N}]*+)( (?:Pro|Mini|Max|Plus|Lite|Air|Ultra|Slim|XL|SE)\\b)?");

    private static final Pattern ASKED_MODEL = Pattern.compile(MODEL.pattern(), Pattern.CASE_INSENSITIVE);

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

    /** In words. */
    private static final int LONGEST_SUBJECT = 3;

    /** In characters: a longer question has too many names for these rules. */
    private static final int LONGEST_QUESTION = 200;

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
        if (question.length() > LONGEST_QUESTION) return false;
        String text = candidate.claim().text();
        List<String> said = words(text);
        return isOfARelative(text)
                || isOfAVariant(text)
                || isOfASibling(said, candidate)
                || isOfANamesake(candidate)
                || isTheOtherWayRound(said, text);
    }

    /** "My sister is allergic to nuts" does not say what I am allergic to, nor my daughter. That my neighbour sells eggs does tell where I get some. */
    private boolean isOfARelative(String claim) {
        Matcher own = OF_THE_ASKER.matcher(question);
        if (!own.matches()) return false;
        List<String> said = words(claim.replaceAll("(?<=\\p{Ll} )\\p{Lu}\\p{Ll}++(?=[ :])", ""));
        int at = !said.isEmpty() && ARTICLES.contains(said.getFirst()) ? 1 : 0;
        if (at + 1 >= said.size()) return false;
        String who = said.get(at);
        // "Dog insurance" is on no dog
        if (!said.getFirst().equals("my")
                && !PARENTS.contains(who)
                && !said.get(at + 1).equals("s")) return false;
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
    private boolean isOfAVariant(String claim) {
        Set<String> named = models(MODEL, claim);
        Set<String> numbers = named.stream().map(MixUps::number).collect(Collectors.toSet());
        Set<String> others = models(ASKED_MODEL, question);
        others.removeIf(model -> named.contains(model) || !numbers.contains(number(model)));
        return !others.isEmpty()
                && candidates.stream()
                        .anyMatch(one -> !Collections.disjoint(
                                others, models(MODEL, one.claim().text())));
    }

    private static Set<String> models(Pattern model, String text) {
        return model.matcher(text)
                .results()
                .map(one -> one.group().toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String number(String model) {
        return model.split(" ", 2)[0];
    }

    /** "The Norbank savings account" for "the Norbank checking account", where memory knows both. Without the name before them the two words may mean the same. */
    private boolean isOfASibling(List<String> said, Candidate candidate) {
        for (int at = 1; at + 2 < asked.size(); at++) {
            List<String> thing = asked.subList(at, at + 3);
            int begins = said.indexOf(thing.getFirst());
            if (begins < 0
                    || begins + 2 >= said.size()
                    || !said.get(begins + 2).equals(thing.getLast())
                    || !isAName(thing.getFirst(), candidate.claim().text())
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
    private boolean isTheOtherWayRound(List<String> said, String claim) {
        Matcher does = DOES.matcher(question);
        if (does.matches()) return isObject(bare(words(does.group(1))), said, claim);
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

    /**
     * Whether the subject with which {@code clause} begins stands only behind its verb in {@code said}: behind a preposition, or as one of two names. "We close the shop at 6" does
     * tell when the shop closes.
     */
    private static boolean isObject(List<String> clause, List<String> said, String claim) {
        for (int end = 1; end <= Math.min(LONGEST_SUBJECT, clause.size() - 1); end++) {
            List<String> subject = clause.subList(0, end);
            int verb = verb(said, clause.get(end));
            if (verb < 1 || verb + 1 == said.size() || Collections.indexOfSubList(said, subject) < verb) continue;
            boolean tied = PREPOSITIONS.contains(said.get(verb + 1));
            List<String> behind = bare(said.subList(verb + (tied ? 2 : 1), said.size()));
            if (Collections.indexOfSubList(behind, subject) == 0
                    && (tied
                            ? !Terms.informative(String.join(" ", subject)).isEmpty()
                            : isAName(subject.getFirst(), claim) && isAName(said.get(verb - 1), claim))) return true;
        }
        return false;
    }

    /** Whether {@code object} does in {@code said} what the question has done to it. */
    private static boolean isSubject(List<String> object, String asked, List<String> said) {
        int verb = verb(said, asked);
        int at = Collections.indexOfSubList(said, object);
        if (verb < 1 || verb + 1 == said.size() || at < 0 || at != Collections.lastIndexOfSubList(said, object))
            return false;
        String form = said.get(verb);
        String next = said.get(verb + 1);
        // "the payroll manager is", "the outage causes were"
        if (!form.equals(asked) && !form.endsWith("ed") || AUXILIARIES.contains(next)) return false;
        return next.equals("by") ? at == verb + 2 : at + object.size() == verb;
    }

    /** The only place of that verb in any of its forms; -1 where there is none, or where it holds both ways. */
    private static int verb(List<String> said, String verb) {
        List<String> stem = Terms.informative(verb);
        if (stem.isEmpty() || BOTH_WAYS.containsAll(stem)) return -1;
        List<String> forms = said.stream().filter(word -> areAlike(word, verb)).toList();
        return forms.size() == 1 ? said.indexOf(forms.getFirst()) : -1;
    }

    /** Whether {@code claim} writes {@code word} with a capital. */
    private static boolean isAName(String word, String claim) {
        return claim.contains(Character.toUpperCase(word.charAt(0)) + word.substring(1))
                && !Terms.informative(word).isEmpty();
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
