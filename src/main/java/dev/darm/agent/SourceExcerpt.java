package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.PageMarks;
import dev.darm.memory.encoding.Secrets;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text around an answer that is one part of several: the steps of a procedure, a command with the sentence that says where to run it, the rest of a list, or of a {@link HelpTopic}.
 * One step alone may be the dangerous one. Or else its paragraph: of the answers that are wrong, nearly one in four is the neighbour of the right sentence.
 *
 * @param text as it was read, without markup and without what looks like a password; a line with an ellipsis stands where its section has more
 * @param claims the ids of all that its lines say
 */
public record SourceExcerpt(String text, List<Hash> claims) {

    private static final int MOST_CHARS = 2_500;

    /** A procedure of no more is shown with all of its section, and so with its warnings. */
    private static final int SHORT_SECTION = 1_200;

    /** A longer one would hide the answer. */
    private static final int SHORT_PARAGRAPH = 700;

    private static final String MORE = "\u2026";

    private static final Pattern STEP = Pattern.compile("(?m)^ {0,3}\\d{1,2}[.)] ");
    private static final Pattern ITEM = Pattern.compile("(?m)^ {0,3}(?:[-*+]|\\d{1,2}[.)]) ");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\s*+\\||-:? *+\\| *+:?-");
    private static final Pattern CODE = Pattern.compile("\\s*+(?:```|~~~)| {4}");
    private static final Pattern FENCE = Pattern.compile("(?m)^\\s*+(?:```|~~~).*+\\n?");

    private static final Pattern WARNING = Pattern.compile(
            "(?iU)(?:[^:\\n]{1,200}: )?\\W{0,6}(?:warning|caution|danger|important|attention|note(?=\\W{0,2}(?::|$))|beware|be careful|achtung|vorsicht|warnung|wichtig"
                    + "|avertissement|advertencia|atenci\u00F3n|cuidado)\\b");

    /** Tells the claim of some items from the whole list, which is here. */
    private static final Pattern SOME_OF_THEM = Pattern.compile("(?m)^( *+\\S++ )\u2026 ");

    private static final Pattern STEPS_ASKED =
            Pattern.compile("(?iU)\\b(?:steps|procedure|instructions|schritte|\u00E9tapes|pasos)\\b");

    /** Items of a list in one claim, which the cells of a row are not. */
    private static final Pattern SOME_ITEMS = Pattern.compile("; [^:;]++$|: \u2026| \u2026$");

    /** Whether {@code answer} to {@code question} may have one, so that its document is worth reading. */
    public static boolean mayExist(String question, String answer) {
        return asksHow(question) || SOME_ITEMS.matcher(answer).find();
    }

    /** Whether an answer below {@code heading} in the document {@code uri} is shown with all of its topic. */
    public static boolean isOfATopic(String question, String uri, String heading) {
        return HelpTopic.of(uri, heading).isWantedBy(Question.of(question));
    }

    /** Whether {@code answer} is worth reading in its {@linkplain #paragraph paragraph}: it lacks a word of {@code question}, or the kind of thing that it asks for. */
    public static boolean mayNotSayAll(String question, String answer) {
        Question asked = Question.of(question);
        return !Terms.searchable(answer).containsAll(asked.terms())
                || Fit.of(asked).kind(answer) == Kinds.Finding.MISSING;
    }

    /**
     * The paragraph of an answer, where that is prose, short, and says more. Nobody has asked for it, so not one that speaks of a password or gives a model an order.
     *
     * @param passages those of the answer's document
     * @param source where that says it
     */
    public static Optional<SourceExcerpt> paragraph(List<Passage> passages, SourceRef source) {
        return passages.reversed().stream()
                .filter(one -> one.firstLine() <= source.line() && one.hash().equals(source.passage()))
                .findFirst()
                .filter(own -> isShortProse(own)
                        && !Secrets.areSpokenOf(own.heading() + "\n" + own.text())
                        && !Deception.orders(own.text())
                        && ClaimExtractor.extract(own).size() > 1)
                // a file of JSON may have hundreds of texts in one line
                .map(own -> shown(
                        List.of(own),
                        new Span(0, 1, false, false),
                        passages.stream()
                                .filter(one -> one == own || isPartOf(one, own))
                                .toList()));
    }

    private static boolean isShortProse(Passage passage) {
        return passage.text().length() <= SHORT_PARAGRAPH
                && !isCode(passage)
                && !ITEM.matcher(passage.text()).find()
                && !TABLE.matcher(passage.text()).find();
    }

    private static boolean asksHow(String question) {
        return Kinds.asksForAWay(question) || STEPS_ASKED.matcher(question).find();
    }

    /**
     * That of an answer for which one {@link #mayExist}; empty where it says all by itself.
     *
     * @param passages those of the answer's document
     * @param passage the hash of the one that says it
     */
    public static Optional<SourceExcerpt> of(String question, List<Passage> passages, Hash passage) {
        List<Passage> document = new ArrayList<>();
        int at = -1;
        boolean part = false;
        for (Passage one : passages) {
            if (PageMarks.isMark(one)) continue;
            boolean within = !document.isEmpty() && isPartOf(one, document.getLast());
            if (!within) document.add(one);
            if (at >= 0 || !one.hash().equals(passage)) continue;
            at = document.size() - 1;
            part = within;
        }
        if (at < 0) return Optional.empty();
        Passage own = document.get(at);
        Optional<Span> span = isOfATopic(question, own.uri(), own.heading()) ? topic(document, at) : Optional.empty();
        if (span.isEmpty())
            span = asksHow(question) || part || leadsToCode(document, at)
                    ? procedure(document, at)
                    : list(document, at);
        if (span.isEmpty()) span = withWhatItLeadsIn(document, at);
        return (part ? Optional.of(span.orElse(new Span(at, at + 1, false, false))) : span)
                .map(found -> shown(document, found, passages));
    }

    /** The numbered steps in {@code passage} with the warnings of their section, for where all of that cannot be shown; empty where it has no steps. */
    public static Optional<SourceExcerpt> stepsAlone(List<Passage> passages, Hash passage) {
        return passages.stream()
                .filter(one -> one.hash().equals(passage) && isListOf(STEP, one))
                .findFirst()
                .map(own -> passages.stream()
                        .filter(one -> one == own || isInSection(one, own) && warns(one))
                        .map(one -> shown(List.of(one), new Span(0, 1, false, true), passages))
                        .reduce(new SourceExcerpt(MORE, List.of()), SourceExcerpt::then));
    }

    private SourceExcerpt then(SourceExcerpt next) {
        return new SourceExcerpt(
                text + "\n" + next.text,
                Stream.concat(claims.stream(), next.claims.stream()).toList());
    }

    /** Passages by their indexes, and whether their section has more before and behind them. */
    private record Span(int from, int to, boolean moreBefore, boolean moreBehind) {}

    /** Whether it is a setting or a piece that was read in the code of {@code whole}, or a short sentence of it: only these have lines within a line. */
    private static boolean isPartOf(Passage passage, Passage whole) {
        return passage.text().indexOf('\u2028') >= 0
                && whole.text().indexOf('\u2028') < 0
                && passage.firstLine() < whole.endLine();
    }

    /** Whether its claim has an ellipsis for the code that follows. */
    private static boolean leadsToCode(List<Passage> document, int at) {
        String text = document.get(at).text();
        return (text.endsWith(MORE) || text.endsWith(MORE + "\n```"))
                && at + 1 < document.size()
                && isCode(document.get(at + 1));
    }

    /** A sentence that ends with an ellipsis only announces the answer. That of an item stands behind its list, and the others before what they lead in. */
    private static Optional<Span> withWhatItLeadsIn(List<Passage> document, int at) {
        Passage own = document.get(at);
        if (!own.text().endsWith(": " + MORE)) return Optional.empty();
        for (int list = at - 1; list >= 0; list--) {
            if (own.firstLine() < document.get(list).endLine())
                return Optional.of(new Span(list, list + 1, false, false));
            if (!document.get(list).text().endsWith(MORE)) break;
        }
        int end = at + 2;
        if (end > document.size()
                || !isInSection(document.get(at + 1), own)
                || document.get(at + 1).text().length() > MOST_CHARS) return Optional.empty();
        return Optional.of(new Span(at, end, false, end < document.size() && isInSection(document.get(end), own)));
    }

    /** As much of the topic as there is room for, to both sides in turn; empty where it says no more than the answer. */
    private static Optional<Span> topic(List<Passage> document, int at) {
        Passage own = document.get(at);
        HelpTopic topic = HelpTopic.of(own.uri(), own.heading());
        IntPredicate within = other -> other >= 0
                && other < document.size()
                && topic.isOneWith(HelpTopic.of(own.uri(), document.get(other).heading()));
        int first = at;
        int end = at + 1;
        int room = MOST_CHARS - own.text().length();
        for (int before = 0; before < end - first; ) {
            before = end - first;
            if (within.test(first - 1) && document.get(first - 1).text().length() <= room)
                room -= document.get(--first).text().length();
            if (within.test(end) && document.get(end).text().length() <= room)
                room -= document.get(end++).text().length();
        }
        return end - first > 1 || ClaimExtractor.extract(own).size() > 1
                ? Optional.of(new Span(first, end, within.test(first - 1), within.test(end)))
                : Optional.empty();
    }

    private static Optional<Span> list(List<Passage> document, int at) {
        return isListOf(ITEM, document.get(at)) ? Optional.of(new Span(at, at + 1, false, false)) : Optional.empty();
    }

    private static boolean isListOf(Pattern items, Passage passage) {
        return items.matcher(passage.text()).find()
                && ClaimExtractor.extract(passage).size() > 1;
    }

    private static Optional<Span> procedure(List<Passage> document, int at) {
        Passage own = document.get(at);
        int from = at;
        int to = at + 1;
        while (from > 0 && isInSection(document.get(from - 1), own)) from--;
        while (to < document.size() && isInSection(document.get(to), own)) to++;
        if (isShortProcedure(document.subList(from, to))) return Optional.of(new Span(from, to, false, false));
        int first = at;
        int end = at + 1;
        int room = MOST_CHARS - own.text().length();
        // those before it first: they are to be done before it
        while (first > from
                && goesOn(document.get(first))
                && document.get(first - 1).text().length() <= room)
            room -= document.get(--first).text().length();
        while (end < to
                && (goesOn(document.get(end)) || warns(document.get(end)))
                && document.get(end).text().length() <= room)
            room -= document.get(end++).text().length();
        return end - first > 1 || isListOf(STEP, own)
                ? Optional.of(new Span(first, end, first > from, end < to))
                : Optional.empty();
    }

    /** Whether the headings of one lead to those of the other: the title of a warning, or the lead-in of a list, is a heading too. */
    private static boolean isInSection(Passage one, Passage other) {
        List<String> first = headings(one);
        List<String> second = headings(other);
        int both = Math.min(first.size(), second.size());
        return first.subList(0, both).equals(second.subList(0, both));
    }

    private static List<String> headings(Passage passage) {
        return Headings.split(passage.heading()).stream()
                .filter(part -> !part.isBlank() && SaidAt.of(part).isEmpty())
                .toList();
    }

    private static boolean isShortProcedure(List<Passage> section) {
        return section.size() > 1
                && section.stream().mapToInt(one -> one.text().length()).sum() <= SHORT_SECTION
                && section.stream()
                        .anyMatch(one -> STEP.matcher(one.text()).find()
                                || FENCE.matcher(one.text()).find());
    }

    /** A step and code belong to what stands before them. */
    private static boolean goesOn(Passage passage) {
        return STEP.matcher(passage.text()).lookingAt() || isCode(passage);
    }

    /** A warning belongs to the command or the steps before it; a call-out has that word as its heading. */
    private static boolean warns(Passage passage) {
        return WARNING.matcher(passage.text()).lookingAt()
                || WARNING.matcher(Headings.innermost(passage.heading())).lookingAt();
    }

    private static boolean isCode(Passage passage) {
        return CODE.matcher(passage.text()).lookingAt();
    }

    /** Long code is read twice, whole and as its commands or comments: it is shown once, and the claims of both count. */
    private static SourceExcerpt shown(List<Passage> wholes, Span span, List<Passage> document) {
        List<Passage> passages = wholes.subList(span.from(), span.to());
        List<String> lines = new ArrayList<>(span.moreBefore() ? List.of(MORE) : List.of());
        int endOfCode = 0;
        List<String> headings = headings(passages.getFirst());
        for (int at = 0; at < passages.size(); at++) {
            Passage passage = passages.get(at);
            if (passage.firstLine() < endOfCode && !isCode(passage)) continue;
            if (isCode(passage)) endOfCode = passage.endLine();
            List<String> own = headings(passage);
            if (!own.isEmpty()
                    && !headings.contains(own.getLast())
                    && !lines.contains(own.getLast() + ":")
                    && !passage.text().startsWith(own.getLast() + ":")) lines.add(own.getLast() + ":");
            headings = own;
            boolean again = at + 1 < passages.size()
                    && isCode(passages.get(at + 1))
                    && passages.get(at + 1).firstLine() < passage.endLine();
            words(passage, again).lines().filter(line -> !line.isBlank()).forEach(lines::add);
        }
        if (span.moreBehind()) lines.add(MORE);
        int from = passages.getFirst().firstLine();
        int to = passages.stream().mapToInt(Passage::endLine).max().orElse(from);
        return new SourceExcerpt(
                Secrets.without(String.join("\n", lines)),
                document.stream()
                        .filter(one -> one.firstLine() < to && one.endLine() > from)
                        .flatMap(one -> ClaimExtractor.extract(one).stream())
                        .map(one -> one.claim().id())
                        .toList());
    }

    /** @param withoutCode whether that follows once more */
    private static String words(Passage passage, boolean withoutCode) {
        Matcher fence = FENCE.matcher(passage.text());
        String text = withoutCode && fence.find() ? passage.text().substring(0, fence.start()) : fence.replaceAll("");
        return SOME_OF_THEM.matcher(text).replaceAll("$1");
    }
}
