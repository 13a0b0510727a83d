package dev.darm.memory.encoding;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SaidAt;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The place of a sentence in its document, as words that go before one which says nothing alone: "Login: keeper" under "Kettle server"
 * becomes "Kettle server: Login: keeper". So the same line in two notes is two facts. A sentence that can stand alone stays as it is, so
 * that two sources of one fact still meet.
 */
final class Place {

    static final int LONGEST_PART = 80;
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}.*");

    /** Words with which a sentence leaves it to what stands before it to say whom it speaks of. */
    private static final Set<String> POINTING = StopWords.words("""
            it its this that these those they their he she his her both such
            er sie es dies diese dieser dieses il elle ils elles cela ce c'est ella ellos ellas esto este esta
            """);

    /** Words within a lead-in that point to what the heading names. */
    private static final Set<String> INNER = Set.of("this", "it", "them");

    /** The decision of a meeting on what the heading names: "Rejected unanimously". */
    private static final Pattern DECISION = Pattern.compile(
            "(?i)(?:(?:unanimously|einstimmig|mehrheitlich) )?(?:approved|accepted|adopted|agreed|carried|granted|passed|resolved|rejected|declined|denied|withdrawn"
                    + "|postponed|deferred|tabled|cancell?ed|completed|closed|done|angenommen|genehmigt|beschlossen|abgelehnt|vertagt|verschoben|aprobad[oa]|rechazad[oa]"
                    + "|aplazad[oa]|approuvée?|adoptée?|rejetée?|reportée?)"
                    + "(?:[.!]?|\\s+(?:unanimously|by|on|with|without|as|until|in|at|for|to|after|pending|due|because|subject|mit|ohne|bis|auf|por|hasta|par|jusqu|[-–(\\d]).*)");

    /** A sentence by which a list is part of it, though it ends with a full stop. */
    private static final Pattern ANNOUNCEMENT = Pattern.compile(
            "(?i)(?:.*[.!?] )?[^.!?]{0,200}\\b(?:following|as follows|listed below|below are|folgende[nmrs]?|siguientes?|suivante?s?)\\b[^.!?]{0,200}[.!]");

    /** Every announcement has one. */
    private static final Literals ANNOUNCING = Literals.of("follow", "below", "folgende", "siguiente", "suivant");

    private static final int LONGEST_VALUE = 4;

    private static final Set<String> DEFINITE = StopWords.words(
            "the our my der die das unser unsere mein meine le la les notre el los las nuestro nuestra");

    /** In words, with the article. */
    private static final int LONGEST_THING = 7;

    /** "The ", and a quote. */
    private static final int LONGEST_ARTICLE = 5;

    /** So many of the innermost headings and items are named, behind the outermost heading. */
    private static final int NAMED = 2;

    private final String heading;
    private final List<String> headings = new ArrayList<>();
    private final List<String> items;

    /** @param heading as a passage has it: the headings, outermost first */
    Place(String heading) {
        this(heading, List.of());
    }

    private Place(String heading, List<String> items) {
        this.heading = heading;
        this.items = items;
        for (String part : Headings.split(heading)) if (names(part)) headings.add(part.strip());
    }

    private static boolean names(String part) {
        return !part.isBlank() && !DATE.matcher(part).matches() && part.length() <= LONGEST_PART;
    }

    /** The place below these items of a list, the outermost first. */
    Place under(List<String> parents) {
        return parents.equals(items) ? this : new Place(heading, parents);
    }

    /** Whether it lies below an item of a list. */
    boolean isNested() {
        return !items.isEmpty();
    }

    /** The headings, and behind them the items that only name something: in an outline these are the headings. "Due 2027-01-15" is not the day on which it was said. */
    String heading() {
        if (items.isEmpty()) return heading;
        return Headings.join(Stream.concat(
                        Stream.of(heading),
                        items.stream()
                                .filter(Place::isLabel)
                                .filter(item -> SaidAt.of(item).isEmpty()
                                        || DATE.matcher(item).matches())
                                .map(Place::bare))
                .filter(part -> !part.isBlank())
                .toList());
    }

    private static boolean isLabel(String item) {
        return item.length() <= LONGEST_PART && !Assertion.closed(item) && !BlockMarks.keyValue(bare(item));
    }

    private static String bare(String item) {
        return item.endsWith(":") ? item.substring(0, item.length() - 1) : item;
    }

    /** Whether the document says nothing of where its sentences stand. */
    boolean isUnknown() {
        return headings.isEmpty();
    }

    /** Whether the innermost heading is one of {@code names}, which are in lower case. */
    boolean isOneOf(Set<String> names) {
        return !headings.isEmpty()
                && names.contains(headings.getLast().toLowerCase(Locale.ROOT).replaceFirst("^table of ", ""));
    }

    /** Whether the sentence stands under the title of the whole document, and no further heading. */
    boolean isTitleOnly() {
        return headings.size() == 1;
    }

    /**
     * {@code sentence}, behind the words of its place if it needs them.
     *
     * @param before the sentence before it in its paragraph; empty for the first one
     */
    String complete(String sentence, String before) {
        if (points(sentence) || Assertion.lacksSubject(sentence)) {
            String subject = subject(before);
            if (!subject.isEmpty()) return subject + ": " + sentence;
            String thing = isNested() ? "" : thing(before);
            return (thing.isEmpty() ? this : under(List.of(thing))).before(sentence);
        }
        if (BlockMarks.keyValue(sentence)) return general(sentence) ? before(sentence) : sentence;
        return decides(sentence) || isValue(sentence) || isNested() && Assertion.isPredicate(sentence)
                ? before(sentence)
                : sentence;
    }

    /** Whether {@code sentence} says only what became of something. */
    static boolean decides(String sentence) {
        return DECISION.matcher(sentence).matches();
    }

    /** Whether {@code paragraph} ends with a sentence that a list completes: "The following are not supported." */
    static boolean announces(String paragraph) {
        return ANNOUNCING.in(paragraph) && ANNOUNCEMENT.matcher(paragraph).matches();
    }

    /** "USD 1,200.50": a few words, none of them a verb. */
    private static boolean isValue(String sentence) {
        List<String> words = Assertion.words(sentence);
        return words.size() <= LONGEST_VALUE
                && words.stream().anyMatch(word -> Character.isDigit(word.codePointAt(0)))
                && words.stream().noneMatch(Assertion::verb);
    }

    /** The same for the words before a list or code: "Run this at night" says what only where it stands. */
    String completeLead(String words) {
        int colon = words.indexOf(':');
        boolean points = Terms.frozen(colon < 0 ? words : words.substring(0, colon)).stream()
                .anyMatch(INNER::contains);
        return points ? before(words) : words;
    }

    /** The subject of a plain sentence, as it is written there; empty when it cannot be told or is general itself. */
    private static String subject(String sentence) {
        if (sentence.isEmpty() || sentence.length() > Claim.MAX_CHARS) return "";
        if (points(sentence) || Assertion.lacksSubject(sentence)) return "";
        String subject = Statements.read(Claim.of(sentence))
                .map(Statements.Statement::subject)
                .orElse("");
        int at = subject.isEmpty() ? -1 : sentence.toLowerCase(Locale.ROOT).indexOf(subject);
        if (at < 0 || at > LONGEST_ARTICLE || subject.length() > LONGEST_PART) return "";
        // in lower case a text may be longer
        if (at + subject.length() > sentence.length()) return "";
        String written = sentence.substring(at, at + subject.length());
        return written.codePoints().anyMatch(c -> Character.isUpperCase(c) || Character.isDigit(c)) ? written : "";
    }

    /** "The class trip" of "The class trip goes to Husum": no name, and yet what the next sentence speaks of; empty where it is a single word or cannot be told. */
    private String thing(String sentence) {
        List<String> words = Texts.words(sentence);
        if (words.isEmpty() || !DEFINITE.contains(words.getFirst().toLowerCase(Locale.ROOT))) return "";
        int end = 1;
        while (end < words.size() && !Assertion.verb(words.get(end).toLowerCase(Locale.ROOT))) end++;
        if (end > LONGEST_THING || end == words.size()) return "";
        String thing = String.join(" ", words.subList(0, end));
        List<String> terms = Terms.frozenInformative(thing);
        boolean said =
                headings.stream().anyMatch(heading -> Terms.frozen(heading).containsAll(terms));
        return terms.size() > 1 && !said ? thing : "";
    }

    /** {@code sentence} behind the outermost heading and the innermost headings or items, without those whose words it has. */
    String before(String sentence) {
        List<String> path = new ArrayList<>(headings);
        for (int at = 0; at < items.size(); at++)
            if (names(bare(items.get(at))) && (at == items.size() - 1 || isLabel(items.get(at))))
                path.add(bare(items.get(at)));
        if (path.size() > 1 + NAMED) path.subList(1, path.size() - NAMED).clear();
        Set<String> said = new HashSet<>(Terms.frozen(sentence));
        path.removeIf(name -> said.containsAll(Terms.frozen(name)));
        return path.isEmpty() ? sentence : String.join(" / ", path) + ": " + sentence;
    }

    /** A command behind the heading that says what it is for, and the outermost one unless the command has its words. */
    String command(String command) {
        String whole = before(command);
        String innermost = headings.getLast();
        return whole.equals(command) ? innermost + ": " + command : whole;
    }

    static boolean points(String sentence) {
        int end = sentence.indexOf(' ');
        return POINTING.contains((end < 0 ? sentence : sentence.substring(0, end)).toLowerCase(Locale.ROOT));
    }

    /** Whether the key of a {@code key: value} line names nothing in particular: "Login", "Backup day", but not "Port of Artery" or "akka.port". */
    private static boolean general(String pair) {
        int end = pair.indexOf(':');
        int equals = pair.indexOf('=');
        if (end < 0 || equals >= 0 && equals < end) end = equals;
        String key = pair.substring(0, end).strip();
        if (key.isEmpty() || key.chars().anyMatch(c -> "`._/".indexOf(c) >= 0 || Character.isDigit(c))) return false;
        List<String> words = Texts.words(key);
        boolean name = words.stream().skip(1).anyMatch(word -> Character.isUpperCase(word.codePointAt(0)));
        // a sentence with a colon in it, such as "Start the cluster with: …"
        boolean sentence = words.stream().anyMatch(word -> Assertion.verb(word.toLowerCase(Locale.ROOT)));
        return !name && (!sentence || words.size() <= 2);
    }
}
