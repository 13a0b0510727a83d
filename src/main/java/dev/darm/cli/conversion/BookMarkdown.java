package dev.darm.cli.conversion;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** An EPUB as Markdown: its chapters in the order in which they are read. */
final class BookMarkdown {

    private static final String CONTAINER = "META-INF/container.xml";

    private BookMarkdown() {}

    static void read(Path file, ConversionLimits limits, TextSink out) throws IOException, NotConverted {
        try (ZipFolder zip = ZipFolder.open(file, limits)) {
            Document container = xml(zip, CONTAINER);
            Element root = container.selectFirst("rootfile");
            if (root == null) throw new NotConverted("it is no EPUB: " + CONTAINER + " names no book");
            String packagePath = root.attr("full-path");
            Document book = xml(zip, packagePath);
            List<String> chapters = new ArrayList<>();
            for (String path : order(book, folder(packagePath))) {
                Optional<byte[]> chapter = zip.part(path);
                if (chapter.isEmpty()) continue;
                if (locked(zip, path)) throw new NotConverted("it is locked by copy protection");
                Document page = HtmlMarkdown.parse(chapter.get());
                String text = HtmlMarkdown.of(page.body());
                if (!text.isBlank()) chapters.add(text);
            }
            if (chapters.isEmpty()) throw NotConverted.empty();
            FrontMatter front = FrontMatter.title(text(book, "dc|title")).with("author", text(book, "dc|creator"));
            out.markdown("", front, String.join("\n\n", chapters));
        }
    }

    /** The paths of the chapters, without tables of contents and what is not part of the text's course. */
    private static List<String> order(Document book, String folder) {
        Map<String, Element> items = new HashMap<>();
        for (Element item : book.select("manifest > item")) items.put(item.attr("id"), item);
        List<String> paths = new ArrayList<>();
        for (Element reference : book.select("spine > itemref")) {
            Element item = items.get(reference.attr("idref"));
            if (item == null || reference.attr("linear").equals("no")) continue;
            boolean page = item.attr("media-type").contains("html");
            if (page && !item.attr("properties").contains("nav")) paths.add(within(folder, item.attr("href")));
        }
        return paths;
    }

    private static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private static String within(String folder, String href) {
        String path = URLDecoder.decode(href.replace("+", "%2B").replaceFirst("#.*$", ""), StandardCharsets.UTF_8);
        return Path.of(folder + path).normalize().toString().replace('\\', '/');
    }

    private static boolean locked(ZipFolder zip, String path) throws IOException, NotConverted {
        if (!zip.has("META-INF/encryption.xml")) return false;
        for (Element reference : xml(zip, "META-INF/encryption.xml").getElementsByTag("*"))
            if (reference.attr("URI").equals(path)) return true;
        return false;
    }

    private static String text(Document book, String element) {
        Element found = book.selectFirst(element);
        return found == null ? "" : found.text();
    }

    private static Document xml(ZipFolder zip, String path) throws IOException, NotConverted {
        if (!zip.has(path)) throw new NotConverted("it is no EPUB: " + path + " is missing");
        return zip.xml(path);
    }
}
