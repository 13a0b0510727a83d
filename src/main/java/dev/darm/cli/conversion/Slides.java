package dev.darm.cli.conversion;

import dev.darm.memory.encoding.PageMarks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** A presentation as Markdown: each slide is a page below its title, and a box with a label above it stands below that too. */
final class Slides {

    /** On so many slides, and half of all, the same box in the same place is a footer. */
    private static final int FOOTER = 4;

    private static final int LONGEST_TITLE = 100;
    private static final int LONGEST_LABEL = 40;

    /** A title that nothing marks begins above this share of the height. */
    private static final double UPPER_EDGE = 0.2;

    /** A slide with more boxes is a drawing. */
    private static final int MOST_LABELLED = 60;

    private static final Pattern CODE_FONT =
            Pattern.compile("(?i).*(?:courier|consol|menlo|monaco|mono\\b| code\\b).*");

    /**
     * A box with text.
     *
     * @param content its paragraphs, lists or table in HTML
     * @param area null where it is not known, and for the speaker's notes
     */
    record Box(Element content, boolean title, @Nullable Area area) {

        private boolean isOneLine(int longest) {
            String text = content.text();
            return content.select("p, li, td, th, pre").size() == 1
                    && content.selectFirst("pre, s") == null
                    && text.length() <= longest
                    && !text.endsWith(".")
                    && text.chars().anyMatch(Character::isLetter);
        }

        private boolean isJustAbove(Box other) {
            return area != null && other.area != null && area.isJustAbove(other.area);
        }

        private double top() {
            return area == null ? Double.MAX_VALUE : area.top();
        }

        /** Its place, where that is one for a footer or a header; else empty. */
        private String margin() {
            if (title || area == null || area.top() <= 0.85 && area.top() + area.height() >= 0.1) return "";
            return Math.round(area.left() * 50) + " " + Math.round(area.top() * 50);
        }

        /** From its lower edge to the upper one of {@code other}. */
        private double gapTo(Box other) {
            return area == null ? 0 : Math.abs(other.top() - area.top() - area.height());
        }
    }

    private record Slide(int number, List<Box> boxes) {}

    private final List<Slide> slides = new ArrayList<>();

    /** An empty place for what a box holds. */
    static Element content() {
        return new Element("div");
    }

    /** Whether a box that is all in {@code font} holds code. */
    static boolean isOfCode(String font) {
        return font.length() < LONGEST_TITLE && CODE_FONT.matcher(font).matches();
    }

    /** Takes the next slide, with its boxes in the order of reading; {@code number} counts from 1. */
    void add(int number, List<Box> boxes) {
        slides.add(new Slide(
                number, boxes.stream().filter(box -> box.content().hasText()).toList()));
    }

    void write(TextSink out) throws IOException, NotConverted {
        Set<String> footers = footers();
        Set<String> said = new HashSet<>();
        List<String> pages = new ArrayList<>();
        for (Slide slide : slides) {
            List<Box> own = new ArrayList<>(slide.boxes());
            own.removeIf(box -> footers.contains(box.margin()) && !said.add(box.margin()));
            if (!own.isEmpty()) pages.add(page(slide.number(), own));
        }
        if (pages.isEmpty()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, String.join("\n\n", pages));
    }

    /** The places near an edge in which many slides have one text, and none another. */
    private Set<String> footers() {
        Map<String, List<String>> texts = new HashMap<>();
        for (Slide slide : slides)
            for (Box box : slide.boxes())
                texts.computeIfAbsent(box.margin(), _ -> new ArrayList<>())
                        .add(box.content().text());
        texts.remove("");
        texts.values()
                .removeIf(all -> all.size() < Math.max(FOOTER, slides.size() / 2)
                        || Set.copyOf(all).size() > 1);
        return texts.keySet();
    }

    /** The title of the first slide is that of the whole, unless that slide has a list or a table. */
    private static String page(int number, List<Box> boxes) {
        Optional<Box> title = title(boxes);
        title.ifPresent(boxes::remove);
        title.ifPresent(box -> box.content().select("s").remove());
        boolean cover = number == 1
                && title.isPresent()
                && boxes.stream().allMatch(box -> box.content().select("li, tr").size() < 2);
        String heading = (cover ? "# " : "## ")
                + MarkdownText.escaped(title.map(box -> box.content().text()).orElse(""))
                + PageMarks.comment(number);
        Map<Box, Box> labels = labels(boxes);
        List<Box> labelled = boxes.stream().filter(labels::containsKey).toList();
        // what has no label first, for Markdown cannot end a heading
        Element body = Document.createShell("").body();
        for (Box box : boxes)
            if (!labels.containsKey(box) && !labels.containsValue(box)) body.appendChild(box.content());
        for (Box box : labelled) {
            body.appendElement(cover ? "h2" : "h3")
                    .text(labels.getOrDefault(box, box).content().text());
            body.appendChild(box.content());
        }
        mendLines(body);
        return (heading + "\n\n" + HtmlMarkdown.of(body)).strip();
    }

    /** Where no box is marked as the title, it is the uppermost, if that is one line near the edge and stands alone there. */
    private static Optional<Box> title(List<Box> boxes) {
        Optional<Box> marked = boxes.stream().filter(Box::title).findFirst();
        if (marked.isPresent()) return marked;
        List<Box> down = downwards(boxes);
        Box top = down.getFirst();
        boolean alone = down.size() == 1 || down.get(1).top() > top.top() + 0.03;
        return Optional.of(top).filter(_ -> alone && top.top() < UPPER_EDGE && top.isOneLine(LONGEST_TITLE));
    }

    private static List<Box> downwards(List<Box> boxes) {
        return boxes.stream().sorted(Comparator.comparingDouble(Box::top)).toList();
    }

    /** The label of each box that has one: "Drawbacks" above a list. A line above several boxes names none of them, nor does one that is as near to a box without a label above it. */
    private static Map<Box, Box> labels(List<Box> boxes) {
        Map<Box, Box> labels = new IdentityHashMap<>();
        if (boxes.size() > MOST_LABELLED) return labels;
        for (Box label : downwards(boxes)) {
            if (!label.isOneLine(LONGEST_LABEL)) continue;
            List<Box> below = boxes.stream().filter(label::isJustAbove).toList();
            if (below.size() != 1 || below.getFirst().isOneLine(LONGEST_LABEL)) continue;
            Box named = below.getFirst();
            boolean caption = boxes.stream()
                    .anyMatch(above -> above.isJustAbove(label)
                            && !labels.containsKey(above)
                            && above.gapTo(label) <= label.gapTo(named) + 0.005);
            if (!caption) labels.merge(named, label, (one, other) -> one.top() > other.top() ? one : other);
        }
        return labels;
    }

    /** People end a paragraph where the line looks full, also within a sentence, and indent an item by several levels. */
    private static void mendLines(Element body) {
        Element begun = null;
        Element before = null;
        String words = "";
        for (Element next : body.select("p")) {
            String more = next.text();
            boolean goesOn = before != null
                    && next.previousElementSibling() == before
                    && words.length() > LONGEST_LABEL
                    && Character.isLetter(words.charAt(words.length() - 1))
                    && beginsSmall(more);
            if (goesOn && begun != null) begun.appendText(" ").appendChildren(List.copyOf(next.childNodes()));
            else begun = next;
            before = next;
            words = more;
        }
        for (Element inner : body.select("li:only-child > :is(ul, ol):only-child")) {
            Element item = inner.parent();
            Element list = item == null ? null : item.parent();
            if (item != null && list != null && item.ownText().isEmpty()) list.replaceWith(inner);
        }
    }

    private static boolean beginsSmall(String text) {
        return text.stripLeading().matches("(?s)\\p{Ll}++(?:[ ,].*|\\.?)");
    }
}
