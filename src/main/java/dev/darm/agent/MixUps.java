package dev.darm.agent;

import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Relatives;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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

    private static final Set<String> PARENTS = Set.of("mum", "mom", "dad", "grandma", "grandpa");

    /** A model, and the word for its variant where it has one. */
    private static final Pattern MODEL = Pattern.compile(
            "(?<![\\p{L}\\p{N}])(\\p{L}*+\\d[\\p{L}\\p{N}]*+)( (?:Pro|Mini|Max|Plus|Lite|Air|Ultra|Slim|XL|SE)\\b)?");

    private static final Pattern ASKED_MODEL = Pattern.compile(MODEL.pattern(), Pattern.CASE_INSENSITIVE);

    static final Set<String> AUXILIARIES = Set.of("is", "are", "was", "were", "has", "have", "had", "s", "he", "she");
    static final Set<String> ARTICLES = Set.of("the", "a", "an", "my", "our");

    private static final Pattern OF_THE_ASKER =
            Pattern.compile("(?i)^(?!how (?:do|can|should)|who ).*?\\b(?:i|my) (.++)");
    private static final Pattern FULL_NAME = Pattern.compile("(?<=[\\p{Ll}?] )(\\p{Lu}\\p{Ll}++) (\\p{Lu}\\p{Ll}++)");

    private static final Pattern OF_A_RELATIVE = Pattern.compile(
            "(?<speaker>[^:]{1,40}): (?:[^.!?]{1,20}[.!?] )?[Mm]y (?:little |big |older |younger )?(?<who>\\p{Ll}++) (?<what>.++)");
    private static final Pattern OF_ONESELF = Pattern.compile("(?i)\\b(?:i|me|we|us|too|also)\\b");
    private static final Pattern SUBJECT =
            Pattern.compile("\\b(?:[Dd]oes|[Dd]id) (?<name>\\p{Lu}\\p{L}++)(?: \\p{Lu}\\p{L}++)? (?<verb>\\p{Ll}++)");

    private static final Pattern WHICH_VERSION = Pattern.compile(
            "(?i)(?:which|what)(?: is the)? version of (\\p{L}++)(?: (?:do|are) (?:we|i) (?:run|running|use|using|have)| is (?:installed|running))?\\W*");

    /** With the name before it, where that follows a word by which it is another program. */
    private static final Pattern VERSION = Pattern.compile(
            "(?:\\b(?:needs|requires|reads from) (?!Version\\b)(\\p{Lu}[\\p{L}.]*+) )?v?\\d++(?:\\.\\d++)*+");

    private static final Pattern WHERE_ONE_STAYS = Pattern.compile("(?i)where does [\\p{L} ]{2,40} (?:work|live)\\W*");
    private static final Pattern MET_ONCE = Pattern.compile(
            "(?:[^:]{1,80}: )?(?:(?:I|We) )?(?i:(?:had )?(?:lunch|dinner|coffee|breakfast|drinks) with|met|saw|ran into) ");
    private static final Pattern OF_STAYING = Pattern.compile(
            "(?i),|\\b(?:work|liv|job|now\\b|mov|employ|office|colleague|home|flat|house|apartment|from\\b|of\\b|her\\b|his\\b|who\\b|she\\b|he\\b)");
    private static final Pattern WHO_HAS = Pattern.compile("(?i)who has (?:the|my|our) ");
    private static final Pattern HAD_ONCE = Pattern.compile(
            "(?:[^:]{1,80}: )?[\\p{L} ]{2,40} (?:(?<!has |have )had [^,;]{1,60} (?:last (?:year|month|\\p{L}+er|spring|autumn)|until [^,;]{1,30}|in \\d{4}|before)|used to have [^,;]{1,60})\\.?");

    /** With the domain that it is in. */
    private static final Pattern HOST = Pattern.compile(
            "(?<![\\w.@-])[a-z][\\w-]*+\\.([a-z][\\w-]*+\\.(?:com|org|net|lan|local|home|[a-z]{2}))(?![\\w-]|\\.\\w)");

    private static final Pattern OF_A_KIND =
            Pattern.compile("\\b(?:the|my|our) (?<which>\\p{Ll}++) (?<thing>\\p{Ll}++)");

    private static final Pattern EXIT_CODE = Pattern.compile("(?i)\\b(?:exit|return) (?:code|status|value) \\d");
    private static final Pattern OF_AN_END = Pattern.compile("(?i)exit|return|code|status|error|diagnos|terminat");

    private static final Pattern REPORTED_QUESTION = Pattern.compile(
            "(?<!\\b(?:is|are|was|were|be|been|being|get|when|When|if|If|who|that) )\\b(?:asked|wondered|[ie]nquired|wanted to know) (?<word>who|what|when|where|why|how|which)\\b");
    private static final Pattern OF_ASKING = Pattern.compile("(?i)\\b(?:ask|wonder|[ie]nquir|question|want)");
    private static final Pattern REPLY = Pattern.compile(
            "[;:(\\u2013\\u2014]\\s|[.?!]\\s+\\S|\\b(?:(?<=, )(?:and|but|which|so|namely)\\b|said|says|repli|answer|respon|explain|told|confirm|learn|heard|turn)");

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
                || isOfTheSpeakersRelative(text)
                || hasOnlyOtherVersions(text)
                || tellsOfAnotherTime(text)
                || isOfAnotherHost(candidate.heading() + " " + text)
                || isOfAVariant(text)
                || isOfASibling(said, candidate)
                || isOfANamesake(candidate)
                || isNoExitCode(candidate.heading() + " " + text)
                || isOfTheThingOfItsNote(candidate)
                || onlyReportsAQuestion(text)
                || Reversal.is(question, text);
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
        Optional<String> relative = person(who);
        if (relative.isEmpty() || asked.stream().map(MixUps::person).anyMatch(relative::equals)) return false;
        Optional<String> told =
                said.stream().skip(at + 1L).dropWhile(AUXILIARIES::contains).findFirst();
        Optional<String> wanted = words(own.group(1)).stream()
                .dropWhile(word -> AUXILIARIES.contains(word) || person(word).isPresent())
                .findFirst();
        return told.isPresent() && wanted.isPresent() && areAlike(told.get(), wanted.get());
    }

    /** "Mila: My cousin lives in Porto" does not say where Mila lives, unless she says something of herself too. */
    private boolean isOfTheSpeakersRelative(String claim) {
        Matcher said = OF_A_RELATIVE.matcher(claim);
        if (!said.matches() || OF_ONESELF.matcher(claim).find()) return false;
        List<String> speaker = words(said.group("speaker"));
        Matcher subject = SUBJECT.matcher(question);
        return Relatives.named(said.group("who")).isPresent()
                && asked.stream().allMatch(word -> Relatives.named(word).isEmpty())
                && subject.find()
                && speaker.contains(subject.group("name").toLowerCase(Locale.ROOT))
                && Terms.english(said.group("what")).containsAll(Terms.english(subject.group("verb")));
    }

    /** "Nextcloud needs PHP 8.2" has a version, but none of Nextcloud. */
    private boolean hasOnlyOtherVersions(String claim) {
        Matcher wanted = WHICH_VERSION.matcher(question);
        if (!wanted.matches()) return false;
        String program = wanted.group(1).toLowerCase(Locale.ROOT);
        List<MatchResult> versions = VERSION.matcher(claim).results().toList();
        return !versions.isEmpty()
                && versions.stream()
                        .allMatch(one -> one.group(1) != null
                                && !one.group(1).toLowerCase(Locale.ROOT).contains(program))
                && words(claim.substring(0, versions.getFirst().start())).contains(program);
    }

    /** Where I had lunch with Petra is not where she works, and who had the drill last year need not have it. */
    private boolean tellsOfAnotherTime(String claim) {
        return WHERE_ONE_STAYS.matcher(question).matches()
                        && MET_ONCE.matcher(claim).lookingAt()
                        && !OF_STAYING.matcher(claim).find()
                || WHO_HAS.matcher(question).lookingAt()
                        && HAD_ONCE.matcher(claim).matches();
    }

    /** "A member asked who keeps the key" does not tell who does, unless the sentence goes on with the reply. */
    private boolean onlyReportsAQuestion(String claim) {
        Matcher reported = REPORTED_QUESTION.matcher(claim);
        return reported.find()
                && !OF_ASKING.matcher(question).find()
                && !REPLY.matcher(claim.substring(reported.end())).find()
                && asked.contains(reported.group("word").toLowerCase(Locale.ROOT));
    }

    /** Level 2 of a setting is not exit code 2. */
    private boolean isNoExitCode(String placed) {
        return EXIT_CODE.matcher(question).find() && !OF_AN_END.matcher(placed).find();
    }

    /** Who manages www.larkfield.org need not manage photos.larkfield.org. */
    private boolean isOfAnotherHost(String placed) {
        Matcher wanted = HOST.matcher(question.toLowerCase(Locale.ROOT));
        if (!wanted.find()) return false;
        String said = placed.toLowerCase(Locale.ROOT);
        return !said.contains(wanted.group())
                && HOST.matcher(said).results().anyMatch(other -> other.group(1).equals(wanted.group(1)))
                && !wanted.find();
    }

    /** A relative, or a customer: "my customer" is not I, though agents' words on customers are no words on relatives. */
    private static Optional<String> person(String word) {
        return word.equals("customer") ? Optional.of(word) : Relatives.named(word);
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
            if (begins < 0 || begins + 2 >= said.size() || !said.get(begins + 2).equals(thing.getLast())) continue;
            List<String> both = Terms.informative(String.join(" ", thing) + " " + said.get(begins + 1));
            if (both.size() <= thing.size()
                    || !isAName(thing.getFirst(), candidate.claim().text())
                    || candidate.terms().containsAll(Terms.english(thing.get(1)))) continue;
            if (candidates.stream()
                    .anyMatch(
                            one -> Collections.indexOfSubList(words(one.claim().text()), thing) >= 0)) return true;
        }
        return false;
    }

    /** "The insurance renews in March", in a note with the title "Car" and beside "The car is insured with …", does not say when the pet insurance does. */
    private boolean isOfTheThingOfItsNote(Candidate candidate) {
        Matcher kind = OF_A_KIND.matcher(question);
        if (!kind.find() || Fit.isVouchedFor(candidate)) return false;
        List<String> title = words(candidate.heading());
        if (title.size() != 1
                || asked.containsAll(title)
                || Collections.indexOfSubList(wordsBehindItsPlace(candidate), List.of("the", kind.group("thing"))) != 0)
            return false;
        String paragraph = paragraphOf(candidate);
        List<String> which = Terms.informative(kind.group("which"), Language.ENGLISH);
        return Collections.indexOfSubList(words(paragraph), List.of("the", title.getFirst())) >= 0
                && !which.isEmpty()
                && Collections.disjoint(which, Terms.english(paragraph));
    }

    /** In lower case, and without the title that was written before it. */
    static List<String> wordsBehindItsPlace(Candidate claim) {
        String text = claim.claim().text();
        String place = claim.heading() + ": ";
        return words(text.startsWith(place) ? text.substring(place.length()) : text);
    }

    /** The candidates of its passage, each below its headings. */
    private String paragraphOf(Candidate candidate) {
        return String.join(
                "\n",
                candidates.stream()
                        .filter(one -> one.sources()
                                .getFirst()
                                .passage()
                                .equals(candidate.sources().getFirst().passage()))
                        .map(one -> one.heading() + "\n" + one.claim().text())
                        .toList());
    }

    /** "She" or "Ivo" in a paragraph on Ivo Brandt is not Ivo Kessler. */
    private boolean isOfANamesake(Candidate candidate) {
        List<MatchResult> names = FULL_NAME.matcher(question).results().toList();
        if (names.size() != 1) return false;
        String paragraph = paragraphOf(candidate);
        MatchResult name = names.getFirst();
        return !paragraph.contains(name.group(2))
                && Pattern.compile("\\b" + name.group(1) + " \\p{Lu}\\p{Ll}")
                        .matcher(paragraph)
                        .find()
                && candidates.stream().anyMatch(one -> one.claim().text().contains(name.group()));
    }

    /** Whether {@code claim} writes {@code word} with a capital. */
    static boolean isAName(String word, String claim) {
        return claim.contains(Character.toUpperCase(word.charAt(0)) + word.substring(1))
                && !Terms.informative(word).isEmpty();
    }

    /** Whether they are forms of one word. */
    static boolean areAlike(String one, String other) {
        return one.charAt(0) == other.charAt(0) && Terms.english(one).equals(Terms.english(other));
    }

    private static List<String> words(String text) {
        return Texts.lowerCaseWords(text);
    }
}
