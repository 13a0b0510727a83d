package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSInteger;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * The tables in the structure tree of a tagged PDF (ISO 32000-1, 14.7 and 14.8), as Word, LibreOffice and browsers write one. It tells of each piece of text in which cell it stands,
 * which the places of words do not where cells have several lines. The tables are those of HTML, and still without text.
 */
final class PdfTags {

    /** A paragraph in a cell of {@code table}. */
    record Place(PdfTaggedTable table, Element paragraph) {}

    private static final int DEEPEST = 60;
    private static final int MOST_ELEMENTS = 500_000;

    private static final Map<String, String> IN_HTML = Map.of(
            "Table", "table", "TR", "tr", "TH", "th", "TD", "td", "P", "p", "LI", "li", "Caption", "caption", "H", "h1",
            "H1", "h1", "H2", "h2");

    /** By page, and by the number that a piece of text has on it. */
    private final Map<COSDictionary, Map<Integer, Place>> places = new IdentityHashMap<>();

    private final Set<COSDictionary> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<PdfTaggedTable> tables = new ArrayList<>();
    private COSDictionary roles = new COSDictionary();

    private PdfTags() {}

    /** Without tables where the document has no tags. */
    static PdfTags of(PDDocument document) {
        PdfTags tags = new PdfTags();
        COSDictionary root = document.getDocumentCatalog().getCOSObject().getCOSDictionary(COSName.STRUCT_TREE_ROOT);
        if (root == null) return tags;
        if (root.getCOSDictionary(COSName.ROLE_MAP) instanceof COSDictionary own) tags.roles = own;
        tags.read(root.getDictionaryObject(COSName.K), null, null, 0);
        return tags;
    }

    List<PdfTaggedTable> tables() {
        return tables;
    }

    /** Empty where the marked content {@code number} of {@code page} is in no table. */
    Optional<Place> at(PDPage page, int number) {
        return Optional.ofNullable(
                places.getOrDefault(page.getCOSObject(), Map.of()).get(number));
    }

    private void read(@Nullable COSBase kid, @Nullable COSDictionary page, @Nullable Place place, int depth) {
        if (depth > DEEPEST) return;
        switch (kid) {
            case COSArray kids -> {
                for (int at = 0; at < kids.size(); at++)
                    if (!(kids.getObject(at) instanceof COSArray)) read(kids.getObject(at), page, place, depth);
            }
            case COSInteger number
            when page != null && place != null ->
                places.computeIfAbsent(page, _ -> new HashMap<>()).put(number.intValue(), place);
            case COSDictionary element
            when seen.size() < MOST_ELEMENTS && seen.add(element) -> {
                COSDictionary on = element.getCOSDictionary(COSName.PG) instanceof COSDictionary own ? own : page;
                // the numbers within a form are not those of its page
                if (element.containsKey("Stm")) return;
                if (element.containsKey(COSName.MCID))
                    read(element.getDictionaryObject(COSName.MCID), on, place, depth + 1);
                else read(element.getDictionaryObject(COSName.K), on, within(element, place), depth + 1);
            }
            case null, default -> {}
        }
    }

    /** The place of what {@code element} holds, which stands at {@code outer}; null outside of tables. */
    private @Nullable Place within(COSDictionary element, @Nullable Place outer) {
        String type = element.getNameAsString(COSName.S, "");
        String name = IN_HTML.getOrDefault(type, IN_HTML.getOrDefault(roles.getNameAsString(type, ""), ""));
        if (name.equals("table")) {
            // one that holds another only lays out the page, and that other is read by itself
            if (outer != null) outer.paragraph().appendElement(name);
            tables.add(new PdfTaggedTable());
            return new Place(tables.getLast(), tables.getLast().html());
        }
        if (outer == null
                || name.isEmpty()
                || name.equals("p") && outer.paragraph().nameIs("p")) return outer;
        // items within items stand in one line too
        Element item = name.equals("li") ? outer.paragraph().closest("li") : null;
        Element inner =
                (item != null && item.parent() instanceof Element cell ? cell : outer.paragraph()).appendElement(name);
        span(element.getDictionaryObject(COSName.A), inner);
        return new Place(outer.table(), inner);
    }

    private static void span(@Nullable COSBase attributes, Element cell) {
        if (attributes instanceof COSArray several)
            for (int at = 0; at < several.size(); at++)
                if (several.getObject(at) instanceof COSDictionary one) span(one, cell);
        if (attributes instanceof COSDictionary one)
            for (String span : List.of("ColSpan", "RowSpan"))
                if (one.getInt(span) > 1) cell.attr(span.toLowerCase(Locale.ROOT), String.valueOf(one.getInt(span)));
    }
}
