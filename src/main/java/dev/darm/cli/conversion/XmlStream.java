package dev.darm.cli.conversion;

import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** XML that is read piece by piece, for its tree would fill the heap. Nothing that it names is fetched, and it can define no entities. */
final class XmlStream {

    private XmlStream() {}

    static XMLStreamReader of(InputStream in) throws XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        return factory.createXMLStreamReader(in);
    }

    /** Goes to the next child of the element that is being read; false at its end. */
    static boolean nextChild(XMLStreamReader xml) throws XMLStreamException {
        for (int event = xml.next(); event != XMLStreamConstants.END_ELEMENT; event = xml.next())
            if (event == XMLStreamConstants.START_ELEMENT) return true;
        return false;
    }

    /**
     * Reads the element that has begun: its text and that of each within it, by their names; of two with one name the first.
     *
     * @param longest about so many characters of each are kept
     */
    static Map<String, String> fields(XMLStreamReader xml, int longest) throws XMLStreamException {
        Map<String, String> fields = new HashMap<>();
        StringBuilder text = new StringBuilder();
        for (int depth = 1; depth > 0; ) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                depth++;
                text.setLength(0);
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth--;
                fields.putIfAbsent(xml.getLocalName(), text.toString().strip());
                text.setLength(0);
            } else if (xml.isCharacters() && text.length() < longest) text.append(xml.getText());
        }
        return fields;
    }
}
