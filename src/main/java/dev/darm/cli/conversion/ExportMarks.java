package dev.darm.cli.conversion;

import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/** The meaning that exports of wikis put into attributes, classes and pictures, written out as words. Notion, Confluence and Google Keep do so. */
final class ExportMarks {

    /** The class of an item that is an open task. */
    static final String OPEN = "open-task";

    /** Boxes without a tick in a list of tasks; those of forms and menus are none. */
    private static final String OPEN_TASKS = "li input[type=checkbox][disabled]:not([checked]),"
            + " ul[class*=task] input[type=checkbox]:not([checked]),"
            + " li input[type=checkbox]:not([name], [id], :is(form, nav) *):not([checked])";

    private static final String DONE_TASKS = OPEN_TASKS.replace(":not([checked])", "[checked]");

    private static final String OPEN_ITEMS =
            "li." + OPEN + ", li:has(> .checkbox-off), ul.inline-task-list > li:not(.checked),"
                    + " ac|task:has(> ac|task-status:containsOwn(incomplete)) > ac|task-body";

    private static final String YES = "td .checkbox-on, td input[type=checkbox][checked], td img.emoticon-tick,"
            + " td ac|emoticon[ac:name=tick], td img[alt~=(?i)^(?:yes|(?:green )?(?:tick|check))$]";

    private static final String NO = "td .checkbox-off, td input[type=checkbox][disabled]:not([checked]),"
            + " td img:is(.emoticon-cross, .emoticon-error), td ac|emoticon[ac:name=cross], td img[alt~=(?i)^(?:no|red x)$]";

    private static final String SIGNS = "img, input, .checkbox-on, .checkbox-off, ac|emoticon";

    private ExportMarks() {}

    static void spellOut(Element root) {
        keep(root);
        root.select(OPEN_TASKS).before("To do: ");
        root.select(DONE_TASKS).before("Done: ");
        for (Element item : root.select(OPEN_ITEMS)) {
            item.select("> .checkbox-off").remove();
            Element first = item.firstElementChild();
            (first != null && first.is("p, div") && item.ownText().isEmpty() ? first : item).prependText("To do: ");
        }
        alone(root, YES, "yes");
        alone(root, NO, "no");
        root.select(".selected-value + .selected-value").before(", ");
        for (Element time : root.select("time[datetime]")) if (!time.hasText()) time.text(time.attr("datetime"));
        storageFormat(root);
    }

    /** Where a cell has words or other signs too, this one does not say all. */
    private static void alone(Element root, String signs, String word) {
        for (Element sign : root.select(signs)) {
            Element cell = sign.closest("td");
            if (cell != null && !cell.hasText() && cell.select(SIGNS).size() == 1) sign.replaceWith(new TextNode(word));
        }
    }

    /** The export has each note as a page too, which says the same as its JSON. */
    private static void keep(Element root) {
        for (Element note : root.select("div.note:has(> .heading > .meta-icons)")) {
            if (note.selectFirst(".meta-icons > .trashed") != null) note.empty();
            note.select("> .heading, > .chips, .bullet").remove();
            note.select("> .title").tagName("h1").removeClass("title");
            note.select("li.listitem:not(.checked)").addClass(OPEN);
            note.select("li.checked").prepend("Done: ");
        }
    }

    /** Pages as the interface of Confluence gives them. */
    private static void storageFormat(Element root) {
        for (Element link : root.select("ac|link"))
            if (!link.hasText())
                link.text(link.select("ri|page").attr("ri:content-title")
                        + link.select("ri|attachment").attr("ri:filename"));
        root.select("ac|parameter:is([ac:name=title], [ac:name=key])")
                .tagName("span")
                .append(" ");
        root.select("ac|parameter, ac|task-id, ac|task-uuid, ac|task-status").remove();
        root.select("ac|task-list").tagName("ul");
        root.select("ac|task").tagName("li");
        root.select("ac|plain-text-body").tagName("pre");
    }
}
