package dev.darm.memory.encoding;

import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.Sentences.Span;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A text in JSON, such as the word of an agent, with what each sentence is about written before it. Such a text is one passage, whose headings are taken:
 * they tell its source and time.
 */
public final class PlacedSentences {

    /** The relation between a thing and an observation on it that is no sentence. */
    public static final String NO_VERB = "\u2014";

    /** Markdown, and a name that gives no title. */
    private static final String AS_A_NOTE = "note.md";

    private static final Set<String> GENERAL = StopWords.words(
            "note notes summary overview memory facts context details update updates decision decisions");

    private static final Map<String, String> PRONOUNS = Map.of(
            "It", "it", "Its", "it", "He", "he", "His", "he", "She", "she", "Her", "she", "They", "they", "Their",
            "they");

    private PlacedSentences() {}

    /** An observation on the thing {@code name}: "Lives in Visby. Plays the harp." becomes "Sol: Lives in Visby. Sol: Plays the harp." */
    static String about(String name, String words) {
        if (words.contains("\n") || words.contains(name + ": ")) return named(name, words);
        StringBuilder placed = new StringBuilder();
        int at = 0;
        for (Span span : Sentences.of(words)) {
            String sentence = words.substring(span.from(), span.to());
            boolean stays = at > 0 && (sentence.endsWith("?") || Place.points(sentence));
            placed.append(words, at, span.from()).append(stays ? sentence : named(name, sentence));
            at = span.to();
        }
        return placed.append(words, at, words.length()).toString();
    }

    /** The observation on {@code name} as it was told, of the {@code text} of its passage or of one of its claims. */
    public static String asTold(String name, String text) {
        String label = name + ": ";
        String bare = text.replace(label, "");
        if (about(name, bare).equals(text)) return bare;
        return text.startsWith(label) ? text.substring(label.length()) : text;
    }

    private static String named(String name, String words) {
        // "solitaire" does not name Sol
        Pattern whole = Pattern.compile("(?iu)(?<![a-z])" + Pattern.quote(name) + "s?(?![a-z])");
        return whole.matcher(words).find() ? words : name + ": " + words;
    }

    /**
     * {@code words} with the name before each further sentence that points to it: in "Ladle listens on port 80. It is small. Its owner is Pia." a claim is given that of the
     * sentence before it, and the third would have none.
     */
    private static String withSubjects(String words) {
        if (words.contains("\n")) return words;
        Place nowhere = new Place("");
        StringBuilder placed = new StringBuilder();
        String before = "";
        String label = "";
        int at = 0;
        for (Span span : Sentences.of(words)) {
            String sentence = words.substring(span.from(), span.to());
            String whom = pointsTo(sentence);
            boolean goesOn = !whom.isEmpty() && whom.equals(pointsTo(before));
            placed.append(words, at, span.from()).append(goesOn ? label : "").append(sentence);
            if (!goesOn) {
                String whole = nowhere.complete(sentence, before);
                label = whole.substring(0, whole.length() - sentence.length());
            }
            before = sentence;
            at = span.to();
        }
        return placed.append(words, at, words.length()).toString();
    }

    private static String pointsTo(String sentence) {
        return PRONOUNS.getOrDefault(sentence.substring(0, Math.max(0, sentence.indexOf(' '))), "");
    }

    /** Of a {@code text} with headings of Markdown, the claims that it would have as a note, each behind its headings; any other text {@linkplain #withSubjects with its subjects}. */
    static String placed(String text) {
        if (!hasHeading(text)) return withSubjects(text);
        if (!(DocumentReader.read(AS_A_NOTE, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH)
                instanceof DocumentReader.Readable note)) return text;
        String placed = note.parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(PlacedSentences::behindHeadings)
                .collect(Collectors.joining("\n\n"));
        return placed.isEmpty() ? text : placed;
    }

    /** Without headings such as "Notes": behind any, a sentence no longer contradicts the same one with another value. */
    private static String behindHeadings(ExtractedClaim claim) {
        List<String> telling = Headings.split(claim.heading()).stream()
                .filter(heading -> !GENERAL.contains(heading.toLowerCase(Locale.ROOT)))
                .toList();
        String placed = new Place(Headings.join(telling)).before(claim.claim().text());
        return Sentences.of(placed).size() > 1 ? InnerPoints.joined(placed) : placed;
    }

    /** A comment in code is none, nor one right below other text. */
    private static boolean hasHeading(String text) {
        String fence = "";
        String above = "";
        for (String line : text.lines().toList()) {
            if (fence.isEmpty() && above.isBlank() && BlockMarks.heading(line).isPresent()) return true;
            fence = BlockMarks.fenceBehind(line, fence);
            above = line;
        }
        return false;
    }
}
