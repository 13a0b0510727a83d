package dev.darm.cli.conversion;

import dev.darm.memory.encoding.WikiText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An export of MediaWiki, as Special:Export and dumpBackup.php write it: a text for each page, named by its title, as its latest revision has it. Redirects say nothing. Pages of
 * talk, users, files, templates and the wiki's own messages are left out, and counted.
 */
final class MediaWikiPages {

    private static final Pattern ROOT =
            Pattern.compile("(?:\u00EF\u00BB\u00BF)?\\s*+(?:<\\?xml[^>]{0,200}>\\s*+)?<mediawiki[\\s>]");
    private static final Pattern REDIRECT = Pattern.compile("(?:(?i:#redirect)|#\\p{Lu}{5,20}):? ?\\[\\[");

    /** The namespaces of users, files, messages, templates, and by convention of widgets and modules. Each with an odd number is one of talk. */
    private static final Set<Integer> NOT_READ = Set.of(2, 6, 8, 10, 274, 828);

    private static final int LONGEST = 16 << 20;

    private final XMLStreamReader xml;
    private final TextSink out;

    /** The number of each namespace by its name, for exports before version 0.6 name it in the title alone. */
    private final Map<String, Integer> namespaces = new HashMap<>();

    private final Set<String> names = new HashSet<>();

    private MediaWikiPages(XMLStreamReader xml, TextSink out) {
        this.xml = xml;
        this.out = out;
    }

    /** @param start of a file, a character for each byte */
    static boolean looksLikeThem(String start) {
        return ROOT.matcher(start).lookingAt();
    }

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            MediaWikiPages reading = new MediaWikiPages(XmlStream.of(in), out);
            while (reading.xml.hasNext()) if (reading.xml.next() == XMLStreamConstants.START_ELEMENT) reading.element();
        } catch (XMLStreamException e) {
            throw new NotConverted("it is damaged");
        }
    }

    private void element() throws XMLStreamException, IOException, NotConverted {
        if (xml.getLocalName().equals("page")) page();
        else if (xml.getLocalName().equals("namespace")) {
            Optional<Integer> key = number(String.valueOf(xml.getAttributeValue(null, "key")));
            String name = xml.getElementText();
            key.ifPresent(number -> namespaces.put(name, number));
        }
    }

    private void page() throws XMLStreamException, IOException, NotConverted {
        Map<String, String> page = new HashMap<>();
        Map<String, String> latest = Map.of();
        while (XmlStream.nextChild(xml)) {
            String name = xml.getLocalName();
            Map<String, String> fields = XmlStream.fields(xml, LONGEST);
            if (!name.equals("revision")) page.put(name, fields.getOrDefault(name, ""));
            else if (time(fields).compareTo(time(latest)) >= 0) latest = fields;
        }
        String title = page.getOrDefault("title", "");
        String text = latest.getOrDefault("text", "");
        if (text.isEmpty()
                || page.containsKey("redirect")
                || REDIRECT.matcher(text).lookingAt()) return;
        int namespace = number(page.getOrDefault("ns", "")).orElseGet(() -> namespaceOf(title));
        if (namespace % 2 == 1
                || NOT_READ.contains(namespace)
                || !latest.getOrDefault("model", "wikitext").equals("wikitext")) {
            out.pass(new Omission(Omission.Kind.WIKI_PAGE, title));
            return;
        }
        String body =
                String.join("\n", WikiText.asMarkdown(text.lines().toList())).strip();
        if (!body.isEmpty()) out.markdown("#" + name(title), FrontMatter.title(title), body);
    }

    /** "A/B" and "A B" are two pages. */
    private String name(String title) {
        String name = Attachments.name(title);
        String free = name;
        for (int times = 2; !names.add(free); times++) free = name + " " + times;
        return free;
    }

    private int namespaceOf(String title) {
        int colon = title.indexOf(':');
        return colon > 0 ? namespaces.getOrDefault(title.substring(0, colon), 0) : 0;
    }

    /** In ISO 8601 and UTC, so that the later is the greater. */
    private static String time(Map<String, String> revision) {
        return revision.getOrDefault("timestamp", "");
    }

    private static Optional<Integer> number(String text) {
        return Optional.of(text).filter(digits -> digits.matches("-?\\d{1,9}")).map(Integer::valueOf);
    }
}
