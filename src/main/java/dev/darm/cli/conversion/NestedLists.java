package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;

/** Lists of HTML that are made of paragraphs, each of which knows only how deep it stands. Levels that no item has are left out. */
final class NestedLists {

    private record Open(int level, Element list) {}

    private final Element out;

    /** The outermost first. */
    private final List<Open> open = new ArrayList<>();

    NestedLists(Element out) {
        this.out = out;
    }

    /** A new item, at a {@code level} from 0. */
    Element item(int level, boolean numbered) {
        String name = numbered ? "ol" : "ul";
        Element list = null;
        while (!open.isEmpty() && open.getLast().level() >= level)
            list = open.removeLast().list();
        if (list == null || !list.nameIs(name)) {
            Element above = open.isEmpty() ? null : open.getLast().list().lastElementChild();
            list = (above == null ? out : above).appendElement(name);
        }
        open.add(new Open(level, list));
        return list.appendElement("li");
    }

    /** The next item begins another list. */
    void end() {
        open.clear();
    }
}
