package dev.darm.cli.conversion;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** A diagram of Office as the nested list that it was drawn from. */
final class SmartArt {

    private final Document data;
    private final Map<String, Element> points = new HashMap<>();
    private final Map<String, List<String>> children = new HashMap<>();

    SmartArt(Document data) {
        this.data = data;
        for (Element point : data.select("dgm|pt")) points.put(point.attr("modelId"), point);
        data.select("dgm|cxn").stream()
                .filter(link -> link.attr("type").matches("|parOf"))
                .sorted(Comparator.comparingLong(link -> PowerPointMarkdown.number(link.attr("srcOrd"))))
                .forEach(link -> children.computeIfAbsent(link.attr("srcId"), _ -> new ArrayList<>())
                        .add(link.attr("destId")));
    }

    void write(Element out) {
        below(data.select("dgm|pt[type=doc]").attr("modelId"), out);
    }

    private void below(String parent, Element out) {
        Element list = out.appendElement("ul");
        for (String child : children.getOrDefault(parent, List.of())) {
            // each once, however they are linked
            Element point = points.remove(child);
            if (point == null) continue;
            Element item = list.appendElement("li");
            for (Element text : point.select("> dgm|t")) PowerPointMarkdown.paragraphs(text, false, item);
            below(child, item);
        }
    }
}
