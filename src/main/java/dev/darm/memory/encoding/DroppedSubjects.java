package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.WrittenParagraph.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sentences that leave their subject out, behind the first of an item or a short paragraph: "The kiln is a Rohde. Needs a key. Costs 4 euros a firing." Each gets the thing
 * that the first names, up to a sentence with a subject of its own. A false subject is worse than none, so only plain forms count.
 */
final class DroppedSubjects {

    /** Of a paragraph that is no item, in characters. */
    private static final int LONGEST_PARAGRAPH = 300;

    /** Not "Was", "Must" or "Seems": these leave out "I", or an "it" that is no thing. */
    private static final String VERB =
            "(?:Is|Has|Does|Needs|Costs|Takes|Runs|Works|Uses|Holds|Weighs|Measures|Seats|Sleeps|Fits|Stands|Hangs|Lives|Comes|Belongs|Requires|Includes|Contains"
                    + "|Supports|Accepts|Opens|Closes|Starts|Ends|Lasts|Expires|Meets|Likes|Prefers|Speaks|Eats|Plays|Knows|Owns|Keeps|Serves|Offers|Sells|Listens)";

    /** "Costs of repair" and "Runs are logged" begin with a noun. */
    private static final Pattern SUBJECTLESS = Pattern.compile(
            VERB
                    + " (?!of |that |which )(?!(?:\\S++ ){0,6}?(?:are|were|have|will|is|was|rose|fell|went|vary|apply)\\b)"
                    + "|(?:Can|Cannot|Must|May|Should)(?: not| only)? be \\p{Ll}++(?<=ed|en|pt|et|nt|ut) "
                    + "|(?:Free (?:to|for|of)|(?:Not )?[Aa]vailable (?:to|for|on|in|from|at)|(?:Not )?[Ss]uitable for|(?:Located|Kept|Stored) (?:in|at|on)|(?:Open|Closed) (?:on|from|daily|until))\\b(?![^,]*+,)");

    private static final Pattern ANY = Pattern.compile("[.!]\\s++(?:" + VERB
            + "|Can|Cannot|Must|May|Should|Free|Not|Available|Suitable|Located|Kept|Stored|Open|Closed)\\s");

    private static final String WORD = "[\\p{L}\\p{N}][\\p{L}\\p{N}'\u2019-]{0,30}+";

    /** "3D printer: …", "Lathe - …", and a name whose point {@link InnerPoints} has kept from ending a sentence. */
    private static final Pattern TERM = Pattern.compile("(?<name>(?=[\\p{Lu}\\d])" + WORD + "(?: " + WORD
            + "){0,3}+)(?: \\([^()]{1,60}\\))?(?::|(?<dash> [-\u2013\u2014])|\u2024) ");

    /** Only of a sentence that says what the thing is, or gives its measure. Any other may bring in a second thing: "Ivo sells his van. Runs on diesel." */
    private static final Pattern SUBJECT = Pattern.compile("(?<name>(?:The|Our|My)(?: " + WORD + "){1,3}?|(?=\\p{Lu})"
            + WORD + "(?: (?=[\\p{Lu}\\d])" + WORD + "){0,2}) (?=\\p{Ll})"
            + "(?:(?<plain>is (?:an?|the|our|my) (?!.*\\b(?:an?|the|our|my|his|her|their) )|(?:costs|weighs|measures|lasts|seats|sleeps) \\d)|is |(?i:"
            + VERB + ") (?!an? ))");

    /** Before a verb these are nouns: "Seats cost 20 euros." */
    private static final Set<String> ALSO_NOUNS =
            StopWords.words("costs runs works uses measures seats stands starts ends lives plays offers");

    private static final Set<String> ARTICLES = Set.of("the", "our", "my");

    /** These name no thing; if any is named, it follows them: "The problem is the pump. Needs a seal." */
    private static final Set<String> NO_THING = StopWords.words("""
            problem reason cause answer result plan idea point trouble issue question solution alternative exception default goal winner choice favourite favorite best
            next first last only other following one there here today tomorrow yesterday everything nothing something everyone nobody someone who what which that this it he she
            """);

    private DroppedSubjects() {}

    static Passage of(Passage passage) {
        if (!ANY.matcher(passage.text()).find()) return passage;
        StringBuilder text = new StringBuilder(passage.text());
        // from the last on, so that the places of the others hold
        for (WrittenParagraph paragraph : WrittenParagraph.in(passage).reversed())
            name(paragraph).ifPresent(name -> {
                for (Sentence one :
                        lacking(name, paragraph.sentences(), passage.heading()).reversed())
                    text.insert(one.from(), name + ": ");
            });
        if (passage.text().contentEquals(text) || text.length() > Passage.MAX_CHARS) return passage;
        // a paragraph of which each line has a colon would fall into its lines
        return PassageBlocks.of(text.toString(), 0).size()
                        == PassageBlocks.of(passage.text(), 0).size()
                ? passage.withText(text.toString())
                : passage;
    }

    private static Optional<String> name(WrittenParagraph paragraph) {
        List<Sentence> sentences = paragraph.sentences();
        if (!paragraph.item() && sentences.getLast().to() - sentences.getFirst().from() > LONGEST_PARAGRAPH)
            return Optional.empty();
        String first = sentences.getFirst().words();
        Matcher term = TERM.matcher(first);
        if (!term.lookingAt()) return subject(first, true);
        // in "Ivo: The saw is blunt" it is who speaks
        String rest = first.substring(term.end());
        if (subject(rest, false).isPresent()
                || SpeakerLines.OF_ONESELF.matcher(rest).find()) return Optional.empty();
        // in "Ivo - new drill" it is who has the thing
        if (term.group("dash") != null
                && !CommonWords.has(Assertion.words(term.group("name")).getLast())) return Optional.empty();
        return Optional.of(term.group("name"))
                .filter(name -> paragraph.item() && TermEntries.names(name) && isAThing(name));
    }

    /** @param alone whether the sentence must name no other thing */
    private static Optional<String> subject(String sentence, boolean alone) {
        Matcher subject = SUBJECT.matcher(sentence);
        if (!subject.lookingAt() || alone && subject.group("plain") == null) return Optional.empty();
        List<String> words = Assertion.words(subject.group("name"));
        // "Maybe Ivo" and "The kiln also" are more than a subject
        boolean plain = (ARTICLES.contains(words.getFirst()) || !CommonWords.has(words.getFirst()))
                && words.stream().skip(1).noneMatch(word -> StopWords.isFunction(word) || word.endsWith("ly"));
        return Optional.of(subject.group("name")).filter(name -> plain && isAThing(name));
    }

    private static boolean isAThing(String name) {
        return name.chars().anyMatch(Character::isLetter)
                && !Terms.informative(name).isEmpty()
                && Assertion.words(name).stream().noneMatch(NO_THING::contains);
    }

    /** The sentences that speak of {@code name}, and would be learned without it. */
    private static List<Sentence> lacking(String name, List<Sentence> sentences, String heading) {
        List<Sentence> lacking = new ArrayList<>();
        Place place = new Place(heading);
        List<String> terms = Terms.frozenInformative(name);
        for (int at = 1; at < sentences.size(); at++) {
            String words = sentences.get(at).words();
            if (words.startsWith("It ")) continue;
            if (!SUBJECTLESS.matcher(words).lookingAt() || !Assertion.states(words) || words.endsWith(":")) break;
            List<String> each = Assertion.words(words);
            if (ALSO_NOUNS.contains(each.getFirst()) && Assertion.verb(each.get(1))) break;
            if (!Terms.frozen(place.complete(words, sentences.get(at - 1).words()))
                    .containsAll(terms)) lacking.add(sentences.get(at));
        }
        return lacking;
    }
}
