package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Row;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of whom or what a claim speaks, told by its form: who says "I", a word with a capital, a piece of code, or the heading of a sentence on "it".
 *
 * @param speaker empty where nobody is named as saying it
 * @param words of the claim, without its place and its speaker
 * @param heading the innermost
 */
record NameInClaim(String speaker, String words, String heading) {

    private static final Pattern SPEAKER = Pattern.compile("\\p{L}[\\p{L}\\w.-]{1,24}(?: \\p{Lu}\\p{L}+){0,2}");
    private static final Pattern TURN = Pattern.compile("@?(" + SPEAKER + "): (.*)", Pattern.DOTALL);

    private static final Pattern PARTS = Pattern.compile("(?<=[;.!?\u2024]) ");
    private static final Pattern OF_ONESELF = Pattern.compile("(?i)\\b(?:I|my name)\\b");

    /** Beside these a name is that of a relative, or of who only tells or asks. */
    private static final Pattern OF_ANOTHER = Pattern.compile(
            "\\p{Lu}\\p{Ll}++['\u2019]s |\\b(?:[Ss]ome(?:body|one)|[Aa]ccording to|(?:asked|wondered) (?:who|whether|if)|I (?:think|heard|guess))\\b");

    private static final Pattern ABBREVIATION = Pattern.compile("\\p{Lu}{1,4}s?");
    private static final Pattern POINTS = Pattern.compile("(?i)^(?:it|its|this|they|their)\\b|\\bthese\\b");

    /** A handle, or words with a capital that is not the first of an abbreviation. */
    private static final Pattern OF_A_PERSON = Pattern.compile(
            "(?<![\\w.])@[\\w-]{2,30}|(?<![\\w/.-])\\p{Lu}\\p{Ll}\\w*+(?:[ -]\\p{Lu}\\p{Ll}++){0,2}(?![\\w/])");

    private static final Pattern OF_A_THING = Pattern.compile(
            "(?<=`)[^`\\s]{2,40}(?=`)|(?<![\\w/.-])\\p{Lu}[\\p{L}\\p{N}_]*+(?:[ -]\\p{Lu}[\\p{L}\\p{N}_]*+){0,3}(?![\\w/])");

    /** Up to four words that ask nothing. */
    private static final Pattern NAMING_HEADING =
            Pattern.compile("(?!(?:How|What|Why|When) )\\p{L}\\S*+(?: \\S++){0,3}");

    static NameInClaim of(Candidate claim) {
        String text = claim.claim().text();
        String speaker = "";
        for (String heading : Headings.split(claim.heading())) {
            if (text.startsWith(heading + ": ") && SPEAKER.matcher(heading).matches()) speaker = heading;
            if (text.startsWith(heading + " / ") || text.startsWith(heading + ": "))
                text = text.substring(heading.length() + 2).stripLeading();
        }
        Matcher turn = TURN.matcher(text);
        String heading = Headings.innermost(claim.heading());
        return turn.matches() && Row.of(text).cells().isEmpty() && isNoCommonWord(turn.group(1))
                ? new NameInClaim(turn.group(1), turn.group(2), heading)
                : new NameInClaim(isNoCommonWord(speaker) ? speaker : "", text, heading);
    }

    /**
     * The only one of whom the sentence with the {@code described} terms speaks, be it who says "I".
     *
     * @param isNew tells the names that the question does not have
     */
    Optional<String> ofAPerson(Collection<String> described, Predicate<String> isNew) {
        String part = partOn(described);
        if (!Row.of(words).cells().isEmpty() || OF_ANOTHER.matcher(part).find()) return Optional.empty();
        Stream<String> self =
                Stream.of(speaker).filter(_ -> OF_ONESELF.matcher(part).find());
        return only(Stream.concat(self, in(part, OF_A_PERSON)).filter(isNew).toList());
    }

    /**
     * The same for a thing; where the sentence names none, its heading.
     *
     * @param noun the terms of the word for the kind of thing: of a row the cell in the column of that name is meant
     */
    Optional<String> ofAThing(Collection<String> described, List<String> noun, Predicate<String> isNew) {
        List<Row.Cell> cells = Row.of(words).cells();
        if (!cells.isEmpty())
            return only(cells.stream()
                    .filter(cell -> cell.isNamedBy(noun))
                    .map(Row.Cell::value)
                    .filter(isNew)
                    .toList());
        List<String> names = in(partOn(described), OF_A_THING).filter(isNew).toList();
        List<String> inFull =
                names.stream().filter(ABBREVIATION.asMatchPredicate().negate()).toList();
        if (!names.isEmpty() && !POINTS.matcher(words).find()) return only(inFull.isEmpty() ? names : inFull);
        return Optional.of(heading)
                .filter(NAMING_HEADING.asMatchPredicate())
                .filter(name -> !name.equals(speaker) && isNew.test(name));
    }

    /** Of two no form tells which did it to the other. */
    private static Optional<String> only(List<String> names) {
        return names.stream().findFirst().filter(first -> names.stream().allMatch(first::equalsIgnoreCase));
    }

    /** The sentence that has most of the {@code terms}, up to the last of them. */
    String upTo(Collection<String> terms) {
        String part = partOn(terms);
        return QuestionWord.allOf(part).reversed().stream()
                .filter(word -> !Collections.disjoint(word.terms(), terms))
                .findFirst()
                .map(word -> part.substring(0, word.to()))
                .orElse(part);
    }

    /** The sentence, or the item of a list, that has most of the {@code terms}. */
    private String partOn(Collection<String> terms) {
        return PARTS.splitAsStream(words)
                .max(Comparator.comparingLong(part -> Terms.of(part).stream()
                        .distinct()
                        .filter(terms::contains)
                        .count()))
                .orElse(words);
    }

    private static Stream<String> in(String text, Pattern form) {
        return form.matcher(text).results().map(name -> withoutOpening(name, text));
    }

    /** A common word has its capital for beginning a sentence. */
    private static String withoutOpening(MatchResult name, String text) {
        if (name.group().startsWith("@")) return name.group().substring(1);
        String before = text.substring(0, name.start()).strip();
        String[] words = name.group().split(" ", 2);
        boolean opens = before.isEmpty() || ".:!?+-(".indexOf(before.charAt(before.length() - 1)) >= 0;
        if (!opens || isNoCommonWord(words[0])) return name.group();
        return words.length > 1 ? words[1] : "";
    }

    private static boolean isNoCommonWord(String word) {
        return word.length() > 2 && !CommonWords.has(word.toLowerCase(Locale.ROOT));
    }
}
