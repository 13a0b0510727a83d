package dev.darm.agent;

import static dev.darm.agent.MixUps.ARTICLES;
import static dev.darm.agent.MixUps.AUXILIARIES;
import static dev.darm.agent.MixUps.areAlike;
import static dev.darm.agent.MixUps.isAName;
import static dev.darm.memory.encoding.Texts.lowerCaseWords;

import dev.darm.memory.encoding.Terms;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A relation that is told the other way round: "Tilda reports to Bruno" says neither who reports to Tilda, nor to whom Bruno does. By words alone, and in English. */
final class Reversal {

    private static final Set<String> PREPOSITIONS = Set.of("to", "on", "for", "from");

    /** The second words of verbs: "backs up". */
    private static final Set<String> PARTICLES = Set.of("up", "down", "off", "out", "over");

    /** Verbs that hold both ways, or that may stand before their subject. */
    private static final Set<String> BOTH_WAYS = Set.copyOf(
            Terms.english(
                    "marry married meet met play border know date equal match join face resemble say said write wrote mean be"));

    private static final Pattern DOES =
            Pattern.compile("(?i)(?:whom?|what|which|how much|how many)(?: \\p{L}++){0,2}? (?:does|did|do) (.++)");
    private static final Pattern WHO_DOES =
            Pattern.compile("(?i)(?:who|what) (\\p{L}++) (?:(?:to|on|for) )?(?:(?:the|my|our) )?([^?]++)\\??");

    /** Who does it to a thing with a name, which may stand behind a noun: "Which service calls the service Ivy?" */
    private static final Pattern WHICH_DOES = Pattern.compile(
            "(?i:who|what|which \\p{L}++) (\\p{Ll}++) (?:(?:to|on|for|from|up|down|off|out|over) )?(?:the \\p{Ll}++ )?(\\p{Lu}[\\p{L}\\p{N}]*+)\\??");

    private static final Pattern WHOSE =
            Pattern.compile("(?i)who(?: is| was|['\u2019]s) ([\\p{L} ]{2,40})['\u2019]s (\\p{L}++)\\??");

    /** "I" and "me" are no names, and "Ivo owes me" has no preposition. */
    private static final Pattern OWED_BY_ME =
            Pattern.compile("(?i)(?<!\\b(?:am|are|was|were) )\\b(?:i|we) (?:still )?owed?\\b");

    private static final Pattern OWED_TO_ME =
            Pattern.compile("(?i)\\bowe[sd]? (?:to )?(?:me|us)\\b|\\b(?:am i|are we|i am|we are) (?:still )?owed\\b");

    private static final Pattern WAY = Pattern.compile(
            "\\b[Ff]rom (?:the )?(\\p{L}++(?: \\p{Lu}\\p{L}*+){0,2}) to (?:the )?(\\p{L}++(?: \\p{Lu}\\p{L}*+){0,2})");

    /** A distance is the same both ways, and a way back is asked for by the way there. */
    private static final Pattern EITHER_WAY = Pattern.compile(
            "(?i)\\b(?:far|distance|km|kilomet\\w++|miles|back|return|vice versa|both|either|each (?:way|direction)|round.?trip|reverse|met(?:re|er)s|feet)\\b");

    /** In words. */
    private static final int LONGEST_SUBJECT = 3;

    /** The two that stand in a relation, in small letters. */
    private record TwoNames(String subject, String object) {

        /** Those right before and behind {@code verb}; each may follow a noun, and the verb may have two words: "The server Heron backs up the server Ibis." */
        static Optional<TwoNames> around(String verb, String question, List<String> said, String claim) {
            int at = verb(said, verb);
            if (at < 1 || at + 1 == said.size() || !isAName(said.get(at - 1), claim)) return Optional.empty();
            Optional<String> tie = Optional.of(said.get(at + 1)).filter(Reversal::ties);
            // "from" turns "to" round, and "the Apollo manager" is no verb
            if (!tie.equals(lowerCaseWords(question).stream()
                            .filter(Reversal::ties)
                            .findFirst())
                    || !Set.of(verb, verb + "s", verb + "es", verb + "d", verb + "ed")
                            .contains(said.get(at))
                    || claim.toLowerCase(Locale.ROOT).contains(said.get(at) + ":")) return Optional.empty();
            List<String> behind = fromTheName(said.subList(at + (tie.isPresent() ? 2 : 1), said.size()), claim);
            return behind.stream()
                    .findFirst()
                    .map(object -> new TwoNames(said.get(at - 1), object))
                    .filter(two -> Collections.frequency(said, two.subject) == 1
                            && Collections.frequency(said, two.object) == 1);
        }
    }

    private Reversal() {}

    /** Whether {@code claim} has those of {@code question} in each other's places. */
    static boolean is(String question, String claim) {
        if (OWED_BY_ME.matcher(question).find()) return onlyOf(OWED_TO_ME, OWED_BY_ME, claim);
        if (OWED_TO_ME.matcher(question).find()) return onlyOf(OWED_BY_ME, OWED_TO_ME, claim);
        if (leadsTheOtherWay(question, claim)) return true;
        List<String> said = lowerCaseWords(claim);
        Matcher does = DOES.matcher(question);
        if (does.matches()) {
            List<String> clause = lowerCaseWords(does.group(1));
            List<String> named = fromTheName(clause, question);
            return isObject(bare(clause), said, claim)
                    || named.size() > 1
                            && TwoNames.around(named.get(1), question, said, claim)
                                    .filter(two -> two.object.equals(named.getFirst()))
                                    .isPresent();
        }
        Matcher which = WHICH_DOES.matcher(question);
        if (which.matches()
                && TwoNames.around(which.group(1), question, said, claim)
                        .filter(two -> two.subject.equalsIgnoreCase(which.group(2)))
                        .isPresent()) return true;
        Matcher whose = WHOSE.matcher(question);
        if (whose.matches()) {
            List<String> owner = lowerCaseWords(whose.group(1));
            return Collections.indexOfSubList(said, lowerCaseWords(whose.group(1) + " is")) == 0
                    && Collections.lastIndexOfSubList(said, owner) == 0
                    && Collections.indexOfSubList(said, lowerCaseWords("s " + whose.group(2))) > 0;
        }
        Matcher who = WHO_DOES.matcher(question);
        return who.matches()
                && isSubject(lowerCaseWords(who.group(2)), who.group(1).toLowerCase(Locale.ROOT), said);
    }

    /** "From Elstow to Farley" for "from Farley to Elstow". */
    private static boolean leadsTheOtherWay(String question, String claim) {
        Matcher asked = WAY.matcher(question);
        if (!asked.find() || EITHER_WAY.matcher(question + " " + claim).find()) return false;
        List<MatchResult> ways = WAY.matcher(claim).results().toList();
        return ways.size() == 1
                && ways.getFirst().group(1).equalsIgnoreCase(asked.group(2))
                && ways.getFirst().group(2).equalsIgnoreCase(asked.group(1));
    }

    private static boolean onlyOf(Pattern way, Pattern other, String claim) {
        return way.matcher(claim).find() && !other.matcher(claim).find();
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

    /** {@code words} of {@code text} from the name on with which they begin, perhaps behind "the" and a noun; none where there is no such name. */
    private static List<String> fromTheName(List<String> words, String text) {
        int name = words.size() > 2 && words.getFirst().equals("the") && !isAName(words.get(1), text) ? 2 : 0;
        return name < words.size() && isAName(words.get(name), text) ? words.subList(name, words.size()) : List.of();
    }

    private static boolean ties(String word) {
        return PARTICLES.contains(word) || PREPOSITIONS.contains(word);
    }

    private static List<String> bare(List<String> words) {
        return words.stream().dropWhile(ARTICLES::contains).toList();
    }
}
