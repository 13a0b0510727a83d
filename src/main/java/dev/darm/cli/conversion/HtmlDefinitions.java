package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/**
 * A list of terms and their definitions as Markdown. A definition of one sentence is an item behind its term. A longer one has its term for a heading
 * too, so that each of its sentences still tells which option or function it is about.
 */
final class HtmlDefinitions {

    /** The nodes put no longer heading before a sentence that needs one. */
    private static final int LONGEST_NAME = 80;

    private static final Pattern SENTENCE_BREAK = Pattern.compile("[.!?][)\"”]?\\s+\\S");

    private final HtmlMarkdown writing;
    private final List<String> blocks = new ArrayList<>();
    private final List<String> items = new ArrayList<>();

    private HtmlDefinitions(HtmlMarkdown writing) {
        this.writing = writing;
    }

    /** The blocks of {@code list}; terms that follow one another share the definitions behind them. */
    static List<String> of(HtmlMarkdown writing, Element list) {
        HtmlDefinitions reading = new HtmlDefinitions(writing);
        List<String> terms = new ArrayList<>();
        boolean defined = false;
        for (Element part : list.select("dt, dd")) {
            if (part.closest("dl") != list) continue;
            if (part.normalName().equals("dt")) {
                if (defined) terms.clear();
                defined = false;
                String term = writing.flat(part).replaceFirst("\\s*:$", "");
                if (!term.isEmpty()) terms.add(term);
            } else if (part.hasText()) {
                reading.define(String.join(", ", terms), part);
                defined = true;
            } else if (!defined) {
                terms.forEach(term -> reading.items.add("- " + term));
                terms.clear();
            }
        }
        if (!defined) terms.forEach(term -> reading.items.add("- " + term));
        reading.endItems();
        return reading.blocks;
    }

    private void define(String term, Element definition) {
        if (writing.mayHead() && term.chars().anyMatch(Character::isLetter) && isLong(definition)) {
            endItems();
            writing.within(name(term), blocks, () -> section(term, writing.blocks(definition)));
            return;
        }
        String text = writing.item(definition);
        String colon = MarkdownText.isCode(text) ? ":\n" : ": ";
        if (!text.isBlank()) items.add(HtmlMarkdown.marked("- ", term.isEmpty() ? text : term + colon + text));
    }

    private static boolean isLong(Element definition) {
        return definition.select("p").size() > 1
                || definition.selectFirst("dl, ul, ol, table") != null
                || SENTENCE_BREAK.matcher(definition.text()).find();
    }

    /** The first sentence keeps the whole term before it: it is often none without, and the heading may be cut. */
    private void section(String term, List<String> said) {
        String lead = MarkdownText.line(term);
        if (!said.isEmpty() && MarkdownText.isParagraph(said.getFirst())) said.set(0, lead + ": " + said.getFirst());
        else if (term.length() > LONGEST_NAME) blocks.add(lead);
        blocks.addAll(said);
    }

    /** A term that is too long for a heading, without its parameters or else its last words. */
    private static String name(String term) {
        if (term.length() <= LONGEST_NAME) return term;
        String plain = term.replace("`", "");
        if (plain.length() <= LONGEST_NAME) return plain;
        int bracket = plain.indexOf('(');
        int end = bracket > 0 && bracket < LONGEST_NAME ? bracket : plain.lastIndexOf(' ', LONGEST_NAME);
        return end > 0 ? plain.substring(0, end).strip() : plain;
    }

    private void endItems() {
        if (!items.isEmpty()) blocks.add(String.join("\n", items));
        items.clear();
    }
}
