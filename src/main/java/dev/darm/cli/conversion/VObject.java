package dev.darm.cli.conversion;

import com.github.mangstadt.vinnie.VObjectProperty;
import com.github.mangstadt.vinnie.io.Context;
import com.github.mangstadt.vinnie.io.SyntaxRules;
import com.github.mangstadt.vinnie.io.VObjectDataAdapter;
import com.github.mangstadt.vinnie.io.VObjectPropertyValues;
import com.github.mangstadt.vinnie.io.VObjectReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One component of a file of iCalendar or vCard, without those within it.
 *
 * @param kind such as {@code VEVENT}, in capitals
 */
record VObject(String kind, List<VObjectProperty> properties) {

    /** All of a file, in the order in which they begin. */
    static List<VObject> in(Path file, SyntaxRules rules) throws IOException, NotConverted {
        List<VObject> all = new ArrayList<>();
        Deque<VObject> open = new ArrayDeque<>();
        try (VObjectReader reader = new VObjectReader(new StringReader(PlainFile.read(file)), rules)) {
            reader.setDefaultQuotedPrintableCharset(StandardCharsets.UTF_8);
            reader.parse(new VObjectDataAdapter() {
                @Override
                public void onComponentBegin(String name, Context context) {
                    open.push(new VObject(name.toUpperCase(Locale.ROOT), new ArrayList<>()));
                    all.add(open.element());
                }

                @Override
                public void onComponentEnd(String name, Context context) {
                    open.poll();
                }

                @Override
                public void onProperty(VObjectProperty property, Context context) {
                    if (!open.isEmpty()) open.element().properties().add(property);
                }
            });
        }
        return all;
    }

    List<VObjectProperty> all(String name) {
        return properties.stream()
                .filter(one -> name.equalsIgnoreCase(one.getName()))
                .toList();
    }

    Optional<VObjectProperty> first(String name) {
        return all(name).stream().findFirst();
    }

    /** Of the first property of this name; empty where there is none. */
    String text(String name) {
        return first(name).map(VObject::text).orElse("");
    }

    static String text(VObjectProperty property) {
        return VObjectPropertyValues.unescape(property.getValue()).strip();
    }

    /** Without the quotes that it may stand in; empty where it has none. */
    static String parameter(VObjectProperty property, String name) {
        String value = property.getParameters().first(name);
        return value == null ? "" : value.replace("\"", "");
    }
}
