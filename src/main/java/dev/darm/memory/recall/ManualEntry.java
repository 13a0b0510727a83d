package dev.darm.memory.recall;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Options;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The entry in which a manual explains a name: an option, a setting, a function, a command, an exit code, or the program itself ({@link Lead}). "What does flock -n
 * do?" is answered by the first sentence of that entry, though others have more of the words of the question, and a reranker finds them as likely.
 */
public final class ManualEntry {

    /** A question with more terms asks for more than an entry. */
    static final int MOST_TERMS = 10;

    /** The words by which people ask for an entry. */
    private static final List<String> ASKING =
            Terms.of("mean explain describe tell expand use work stand good purpose exactly command program tool");

    /** Their words for a name, and for a number. */
    private static final List<String> NAMING = Terms.of(
            "option flag switch argument parameter setting directive environment variable key subcommand function method field property format specifier");

    private static final List<String> NUMBERING = Terms.of("exit return error code status value");

    private static final List<String> EXIT = Terms.of("exit");

    /** Words of the headings below which manuals list their exit codes. */
    private static final List<String> ENDING = Terms.of("exit return error code status diagnostics");

    /** The options that a claim begins with, up to the colon or the dash before what they do. */
    private static final Pattern OPENING = Pattern.compile(
            "(?:(?:Option|Flag|Argument)s?: )?`?([-%]\\S.{0,120}?)(?:[:;] | [\u2013\u2014] |(?<=`) --? )");

    /** Another option that may go with it: {@code -j file [-o offset]}. */
    private static final Pattern GOES_WITH = Pattern.compile(" \\[-[^]]{0,80}]");

    /** The outermost heading of a manual page. */
    static final Pattern PAGE = Pattern.compile("(\\S{1,60})\\(\\d\\w{0,6}\\)");

    /** All that follows a name in the term of its entry: {@code Storage=}, {@code MONITOR system type}. */
    private static final Pattern TAKES = Pattern.compile("(?<=.)[ =\\[:].*");

    /** A name in code, perhaps of an object and with what it takes or is set to: {@code `wick.trim(length)`}. */
    private static final Pattern CODE =
            Pattern.compile("`(?:\\w{1,40}\\.(?=\\w+\\())?(\\w[\\w.-]{1,60})(?:(?:\\(|:| ?=)[^`]{0,200})?`");

    private static final Pattern EXPLAINS = Pattern.compile(": | [-\u2013\u2014] | \\p{Lu}\\p{Ll}");

    /** A name as programs have them, and some brands: {@code autoStart}, {@code log_dir}. */
    private static final Pattern IDENTIFIER =
            Pattern.compile("(?=\\w{0,60}(?:\\p{Ll}\\p{Lu}|\\p{Alnum}_\\p{Alnum}))\\w{3,60}");

    private static final Pattern BEFORE_A_DASH = Pattern.compile("(" + IDENTIFIER + ") [-\u2013\u2014] ");

    /** A heading below which a {@link #WORD} that heads a section is a name, though it has no marks of code. */
    private static final Pattern OF_NAMES =
            Pattern.compile("(?i)\\b(?:options|attributes|parameters|properties|flags|commands)$");

    private static final Pattern WORD = Pattern.compile("\\p{Ll}[\\w-]{1,60}|" + IDENTIFIER);

    /** The code that a sentence presents, and does not only use. */
    private static final Pattern PRESENTED = Pattern.compile(
            "(?<=^Use `|: Use `)[^`]++|(?<=\\b[Tt]he `)[^`]++(?=`(?: \\w+){0,2} (?:option|flag|switch|setting|method|variable)\\b)"
                    + "|(?<=^The )--?\\w[\\w-]*+(?= (?:option|flag|switch)\\b)");

    private static final Pattern ON_EXIT_CODES = Pattern.compile("(?i)\\bexit (?:status|codes?|values?)\\b");

    /** In the page of a program; in that of a function it tells of no exit codes. */
    private static final Pattern RETURN_VALUES =
            Pattern.compile("\\S{1,60}\\([168]\\w{0,6}\\) .{0,3}RETURN (?:VALUE|CODE)S?");

    /** A number that a sentence explains: "0 if all went well, 2 for a bad file". */
    private static final Pattern EXPLAINED_NUMBER = Pattern.compile(
            "(?:^|[:;,] |\\b(?:is|and|or) )`?(\\d{1,3})`?(?=: | (?:if|for|when|on|means|indicates|\\p{Lu}\\p{Ll}+) )");

    /** The first sentence on a setting may only say what its value looks like. */
    private static final Pattern ONLY_THE_FORM = Pattern.compile("(?:^|: )(?:Takes (?:an?|one) |(?:Type|Default): )");

    /** A question for yes or no, on one's own use of a thing, or on what is not that. */
    private static final Pattern ASKS_ELSE = Pattern.compile(
            "(?i)^\\s*(?:is|are|was|do|does|did|can|could|may|must|should|will|would|has|have)\\s|\\s(?:we|our|my|other|else|not|never|without)[\\s?]|n['\u2019]t\\s");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s`'\"\u201C\u201D=,?!()]+|\\.$");

    private ManualEntry() {}

    /** The terms of the names whose entry begins with {@code claim}; none for most claims. */
    static List<String> terms(String claim, String heading) {
        List<String> options = opens(claim);
        if (!options.isEmpty()) return options;
        boolean begins = isNameLine(heading)
                || claim.startsWith("`")
                || claim.contains(Headings.innermost(heading) + ": ")
                || BEFORE_A_DASH.matcher(claim).lookingAt();
        return begins
                ? names(claim, heading).stream()
                        .flatMap(name -> Terms.of(name).stream())
                        .toList()
                : List.of();
    }

    /**
     * The candidates with which the entry begins that {@code question} asks for; several where they stand on one line.
     *
     * @return empty where it asks for more than what one name is, or several documents explain that name and it says of none
     */
    public static List<Candidate> beginning(Question question, List<Candidate> found) {
        List<String> options = question.options();
        boolean asksWhat =
                question.asks() == Question.Asks.THING || question.asks() == Question.Asks.HOW && !options.isEmpty();
        if (!asksWhat
                || options.size() > 1
                || question.words().size() > MOST_TERMS
                || ASKS_ELSE.matcher(question.text()).find()) return List.of();
        List<Candidate> candidates = found.stream()
                .filter(one -> !one.told() && one.standing() != Standing.QUARANTINED)
                .toList();
        List<Candidate> its = options.isEmpty()
                ? Lead.among(question, candidates)
                : ofOption(question, options.getFirst(), candidates);
        if (its.isEmpty() && options.isEmpty()) its = ofName(question, candidates);
        if (its.isEmpty() && options.isEmpty()) its = inProse(question, candidates);
        if (its.stream().map(one -> source(one).uri()).distinct().count() != 1) return List.of();
        int first = its.stream().mapToInt(one -> source(one).line()).min().orElseThrow();
        return its.stream().filter(one -> source(one).line() == first).toList();
    }

    /** Where no sentence begins with the option, all below it as a heading, or else the one that presents it. */
    private static List<Candidate> ofOption(Question question, String option, List<Candidate> candidates) {
        Set<String> rest = besides(question, option);
        NAMING.forEach(rest::remove);
        Options.program(question.text()).map(Terms::english).ifPresent(rest::addAll);
        List<Candidate> there =
                candidates.stream().filter(one -> isPlaced(one, rest)).toList();
        List<Candidate> opening = there.stream()
                .filter(one -> opens(one.claim().text()).contains(option))
                .toList();
        if (!opening.isEmpty()) return opening;
        List<Candidate> below = there.stream()
                .filter(one -> options(Headings.innermost(one.heading()).replace("`", ""))
                        .contains(option))
                .toList();
        return below.isEmpty()
                ? presenting(
                        option,
                        there.stream()
                                .filter(one -> Options.in(one.claim().text()).contains(option)))
                : below;
    }

    /** The one claim that explains an exit code among others, or presents a name that has no entry, as guides do. */
    private static List<Candidate> inProse(Question question, List<Candidate> candidates) {
        for (String word : BETWEEN_WORDS.splitAsStream(question.text()).toList()) {
            boolean code = isNumber(word) && question.terms().containsAll(EXIT);
            if (!code && !IDENTIFIER.matcher(word).matches()) continue;
            Stream<Candidate> mentions = candidates.stream()
                    .filter(one -> one.claim().text().contains(word) && isPlacedFor(question, word, one));
            List<Candidate> its =
                    code ? only(mentions.filter(one -> explainsExitCode(one, word))) : presenting(word, mentions);
            if (!its.isEmpty()) return its;
        }
        return List.of();
    }

    /** The only one of the {@code mentions} of a name, where it presents that: of several no rule tells which explains it. */
    private static List<Candidate> presenting(String name, Stream<Candidate> mentions) {
        return only(mentions).stream()
                .filter(one -> PRESENTED
                        .matcher(one.claim().text())
                        .results()
                        .anyMatch(code -> code.group().equals(name)
                                || options(code.group()).contains(name)))
                .toList();
    }

    private static List<Candidate> only(Stream<Candidate> claims) {
        List<Candidate> all = claims.toList();
        return all.size() == 1 ? all : List.of();
    }

    /** By itself below a heading on exit codes, or beside others in a sentence on them. */
    private static boolean explainsExitCode(Candidate candidate, String code) {
        String text = candidate.claim().text();
        List<String> explained = EXPLAINED_NUMBER
                .matcher(text)
                .results()
                .map(number -> number.group(1))
                .toList();
        return explained.contains(code)
                && (ON_EXIT_CODES
                                .matcher(Headings.innermost(candidate.heading()))
                                .matches()
                        || RETURN_VALUES.matcher(candidate.heading()).matches()
                        || explained.size() > 1 && ON_EXIT_CODES.matcher(text).find());
    }

    private static List<Candidate> ofName(Question question, List<Candidate> candidates) {
        List<String> words = List.of(BETWEEN_WORDS.split(question.text()));
        return candidates.stream()
                .filter(one -> names(one.claim().text(), one.heading()).stream()
                        .anyMatch(name ->
                                words.stream().anyMatch(word -> isName(word, name)) && asksNoMore(question, name, one)))
                .filter(one -> !ONLY_THE_FORM.matcher(one.claim().text()).find())
                .toList();
    }

    /** Whether {@code question} has no other words than those that say where {@code entry} stands. */
    private static boolean asksNoMore(Question question, String name, Candidate entry) {
        Set<String> rest = besides(question, name);
        if (isNameLine(entry.heading())) return rest.isEmpty();
        // a level of a setting has a number too
        boolean level =
                isNumber(name) && rest.containsAll(EXIT) && Collections.disjoint(Terms.of(entry.heading()), ENDING);
        return !level && isPlacedFor(question, name, entry);
    }

    /** Whether the words of {@code question} beside {@code name} only call it one, or are of the place of {@code entry}. */
    private static boolean isPlacedFor(Question question, String name, Candidate entry) {
        Set<String> rest = besides(question, name);
        (isNumber(name) ? NUMBERING : NAMING).forEach(rest::remove);
        return isPlaced(entry, rest);
    }

    private static boolean isNumber(String name) {
        return !name.isEmpty() && name.chars().allMatch(Character::isDigit);
    }

    /** Keys differ by their case, and "a" is none. */
    private static boolean isName(String word, String name) {
        return name.length() == 1
                ? word.equals(name) && !word.equals("a") && !word.equals("I")
                : word.equalsIgnoreCase(name) || word.endsWith("." + name);
    }

    /** The names that a claim explains, options aside. */
    private static List<String> names(String claim, String heading) {
        Matcher code = CODE.matcher(claim);
        // a title in code is written before many a sentence as its place
        if (code.lookingAt()
                && !heading.startsWith(code.group())
                && EXPLAINS.matcher(claim).region(code.end(), claim.length()).lookingAt())
            return List.of(code.group(1));
        List<String> path = Headings.split(heading);
        if (!path.isEmpty() && code.reset(path.getLast()).matches()) return List.of(code.group(1));
        Matcher page = PAGE.matcher(path.isEmpty() ? "" : path.getFirst());
        if (!page.matches()) return endsWithAName(path) ? List.of(path.getLast()) : List.of();
        Matcher dash = BEFORE_A_DASH.matcher(claim);
        if (dash.lookingAt()) return List.of(dash.group(1));
        if (isNameLine(heading)) return List.of(page.group(1).toLowerCase(Locale.ROOT));
        if (path.size() < 3 || Options.is(path.getLast())) return List.of();
        return Arrays.stream(path.getLast().split(", "))
                .map(term -> TAKES.matcher(term).replaceFirst(""))
                .toList();
    }

    private static boolean endsWithAName(List<String> headings) {
        return headings.size() > 1
                && WORD.matcher(headings.getLast()).matches()
                && OF_NAMES.matcher(headings.get(headings.size() - 2)).find();
    }

    private static boolean isNameLine(String heading) {
        return Headings.innermost(heading).equals("NAME");
    }

    private static List<String> opens(String claim) {
        Matcher opening = OPENING.matcher(claim);
        return opening.lookingAt() ? options(opening.group(1)) : List.of();
    }

    private static List<String> options(String term) {
        return Options.is(term) ? Options.in(GOES_WITH.matcher(term).replaceAll("")) : List.of();
    }

    private static Set<String> besides(Question question, String name) {
        Set<String> rest = new HashSet<>(Terms.carrying(question.text()));
        Terms.english(name).forEach(rest::remove);
        Terms.carrying(name).forEach(rest::remove);
        ASKING.forEach(rest::remove);
        return rest;
    }

    /** The argument of an option is no place: "What is the AGE of --keep?" asks for more than its entry. */
    private static boolean isPlaced(Candidate candidate, Set<String> terms) {
        List<String> headings = Headings.split(candidate.heading()).stream()
                .filter(heading -> !Options.is(heading))
                .toList();
        Set<String> place = new HashSet<>(Terms.of(Headings.join(headings)));
        place.addAll(Subject.terms(source(candidate).uri()));
        return place.containsAll(terms);
    }

    private static SourceRef source(Candidate candidate) {
        return candidate.sources().getFirst();
    }
}
