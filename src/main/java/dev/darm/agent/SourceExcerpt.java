package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.recall.Question;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The text around an answer that is one part of several: the steps of a procedure, a command with the sentence that says where to run it, or the rest of a list.
 * One step alone may be the dangerous one.
 *
 * @param text as the document has it, without markup; a line with an ellipsis stands for what is too long to show
 * @param claims the ids of all that it says
 */
public record SourceExcerpt(String text, List<Hash> claims) {

    private static final int MOST_CHARS = 2_500;
    private static final int SHORT_SECTION = 1_200;
    private static final String MORE = "\u2026";

    private static final Pattern STEP = Pattern.compile("(?m)^ {0,3}\\d{1,2}[.)] ");
    private static final Pattern ITEM = Pattern.compile("(?m)^ {0,3}(?:[-*+]|\\d{1,2}[.)]) ");
    private static final Pattern CODE = Pattern.compile("\\A(?:\\s*+(?:```|~~~)| {4})");
    private static final Pattern FENCE = Pattern.compile("(?m)^\\s*+(?:```|~~~).*+\\n?");
    private static final Pattern STEPS_ASKED =
            Pattern.compile("(?i)\\b(?:steps|procedure|instructions|schritte|\u00E9tapes|pasos)\\b");

    /** Items of a list in one claim, which the cells of a row are not. */
    private static final Pattern SOME_ITEMS = Pattern.compile("; [^:;]++$|: \u2026");

    /** Whether {@code answer} to {@code question} may have one, so that its document is worth reading. */
    public static boolean mayExist(String question, String answer) {
        return asksHow(question) || SOME_ITEMS.matcher(answer).find();
    }

    private static boolean asksHow(String question) {
        return Kinds.askedFor(Question.of(question)).asksForAWay()
                || STEPS_ASKED.matcher(question).find();
    }

    /**
     * That of an answer for which one {@link #mayExist}; empty where it says all by itself.
     *
     * @param document the passages of the answer's document
     * @param passage the hash of the one that says it
     */
    public static Optional<SourceExcerpt> of(String question, List<Passage> document, Hash passage) {
        int at = IntStream.range(0, document.size())
                .filter(place -> document.get(place).hash().equals(passage))
                .findFirst()
                .orElse(-1);
        if (at < 0) return Optional.empty();
        int first = at;
        int last = at;
        boolean how = asksHow(question);
        if (how) {
            List<Passage> section = section(document, at);
            if (isShortProcedure(section)) return Optional.of(around(section, 0));
            while (first > 0 && belongTogether(document.get(first - 1), document.get(first))) first--;
            while (last + 1 < document.size() && belongTogether(document.get(last), document.get(last + 1))) last++;
        }
        Passage own = document.get(at);
        boolean listed = (how ? STEP : ITEM).matcher(own.text()).find()
                && ClaimExtractor.extract(own).size() > 1;
        return first == last && !listed
                ? Optional.empty()
                : Optional.of(around(document.subList(first, last + 1), at - first));
    }

    /** The passages that follow one another under the heading of the one {@code at}. */
    private static List<Passage> section(List<Passage> document, int at) {
        String heading = document.get(at).heading();
        int first = at;
        int end = at + 1;
        while (first > 0 && document.get(first - 1).heading().equals(heading)) first--;
        while (end < document.size() && document.get(end).heading().equals(heading)) end++;
        return document.subList(first, end);
    }

    /** Such a one is shown whole, with its warnings. */
    private static boolean isShortProcedure(List<Passage> section) {
        return section.size() > 1
                && section.stream().mapToInt(one -> one.text().length()).sum() <= SHORT_SECTION
                && section.stream()
                        .anyMatch(one -> STEP.matcher(one.text()).find()
                                || FENCE.matcher(one.text()).find());
    }

    /** Under one heading, a step belongs to the words before it and to the next step, and code to what stands before it. */
    private static boolean belongTogether(Passage before, Passage behind) {
        return before.heading().equals(behind.heading())
                && (STEP.matcher(behind.text()).lookingAt()
                        || CODE.matcher(behind.text()).lookingAt());
    }

    /** As many as fit, those before the one {@code at} first: they are to be done before it. */
    private static SourceExcerpt around(List<Passage> all, int at) {
        int first = at;
        int last = at;
        int room = MOST_CHARS - all.get(at).text().length();
        while (first > 0 && all.get(first - 1).text().length() <= room)
            room -= all.get(--first).text().length();
        while (last + 1 < all.size() && all.get(last + 1).text().length() <= room)
            room -= all.get(++last).text().length();
        List<Passage> shown = all.subList(first, last + 1);
        StringBuilder text = new StringBuilder(first > 0 ? MORE + "\n" : "");
        for (Passage passage : shown)
            FENCE.matcher(passage.text())
                    .replaceAll("")
                    .lines()
                    .filter(line -> !line.isBlank())
                    .forEach(line -> text.append(line).append('\n'));
        return new SourceExcerpt(
                text.append(last + 1 < all.size() ? MORE : "").toString().stripTrailing(),
                shown.stream()
                        .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                        .map(one -> one.claim().id())
                        .toList());
    }
}
