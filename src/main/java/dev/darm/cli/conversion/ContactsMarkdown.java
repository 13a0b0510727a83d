package dev.darm.cli.conversion;

import com.github.mangstadt.vinnie.VObjectProperty;
import com.github.mangstadt.vinnie.io.SyntaxRules;
import com.github.mangstadt.vinnie.io.VObjectPropertyValues;
import dev.darm.memory.encoding.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An address book (vCard 2.1 to 4.0) as Markdown: below the name of each contact an item for each number, address and day, which names it again. */
final class ContactsMarkdown {

    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry("TEL", "Phone number"),
            Map.entry("EMAIL", "Email address"),
            Map.entry("ADR", "Address"),
            Map.entry("ORG", "Company"),
            Map.entry("TITLE", "Job title"),
            Map.entry("ROLE", "Role"),
            Map.entry("BDAY", "Birthday"),
            Map.entry("ANNIVERSARY", "Anniversary"),
            Map.entry("X-ABDATE", "Date"),
            Map.entry("NICKNAME", "Nickname"),
            Map.entry("URL", "Website"),
            Map.entry("X-ABRELATEDNAMES", "Related person"));

    private static final Set<String> KINDS = Set.of("home", "work", "mobile", "fax", "pager");

    /** Apple writes the year 1604 where nobody gave one. */
    private static final Pattern DAY = Pattern.compile("(?:--|1604-?|(\\d{4})-?)(0[1-9]|1[0-2])-?(\\d\\d)(?:T.*)?");

    private ContactsMarkdown() {}

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        String all = VObject.in(file, SyntaxRules.vcard()).stream()
                .filter(card -> card.kind().equals("VCARD"))
                .map(ContactsMarkdown::contact)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n\n"));
        if (all.isEmpty()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, all);
    }

    private static String contact(VObject card) {
        String name = MarkdownText.cell(name(card));
        if (name.isEmpty()) return "";
        List<String> items = new ArrayList<>();
        for (VObjectProperty property : card.properties()) {
            String key = property.getName().toUpperCase(Locale.ROOT);
            String value = FIELDS.containsKey(key) ? MarkdownText.cell(value(key, property)) : "";
            if (!value.isEmpty() && !value.equals(name))
                items.add("- %s of %s%s: %s".formatted(FIELDS.get(key), name, kind(card, property), value));
        }
        String note = MarkdownText.paragraphs(Secrets.without(card.text("NOTE")));
        return ("## " + name + "\n\n" + String.join("\n", items) + "\n\n" + note).strip();
    }

    private static String name(VObject card) {
        List<String> parts = card.first("N").map(ContactsMarkdown::parts).orElse(List.of());
        String joined = IntStream.of(3, 1, 2, 0, 4)
                .filter(at -> at < parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining(" "));
        return Stream.of(
                        card.text("FN"),
                        joined,
                        card.first("ORG").map(org -> value("ORG", org)).orElse(""),
                        card.text("EMAIL"))
                .filter(name -> !name.isBlank())
                .findFirst()
                .orElse("");
    }

    private static List<String> parts(VObjectProperty property) {
        return VObjectPropertyValues.parseSemiStructured(property.getValue());
    }

    private static String value(String key, VObjectProperty property) {
        String text = VObject.text(property);
        Matcher day = DAY.matcher(text);
        return switch (key) {
            case "ADR", "ORG" ->
                parts(property).stream()
                        .flatMap(String::lines)
                        .map(String::strip)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(", "));
            case "BDAY", "ANNIVERSARY", "X-ABDATE" ->
                day.matches()
                        ? "%d %s %s"
                                .formatted(
                                        Integer.parseInt(day.group(3)),
                                        Month.of(Integer.parseInt(day.group(2)))
                                                .getDisplayName(TextStyle.FULL, Locale.ENGLISH),
                                        day.group(1) == null
                                                        || day.group(1)
                                                                .equals(VObject.parameter(
                                                                        property, "X-APPLE-OMIT-YEAR"))
                                                ? ""
                                                : day.group(1))
                        : text;
            default -> Secrets.without(text.replaceFirst("^tel:", ""));
        };
    }

    /** Such as " (work fax)". Apple and Google write a label of the user's own on another line of the same group. */
    private static String kind(VObject card, VObjectProperty property) {
        Optional<String> label = card.all("X-ABLABEL").stream()
                .filter(other -> other.getGroup() != null && other.getGroup().equalsIgnoreCase(property.getGroup()))
                .map(other -> MarkdownText.cell(VObject.text(other).replaceAll("^_\\$!<|>!\\$_$", "")))
                .findFirst();
        // before version 3 a type has no name
        String types = Stream.of(
                        property.getParameters().get("TYPE"),
                        property.getParameters().get(null))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .flatMap(type -> Stream.of(
                        type.toLowerCase(Locale.ROOT).replace("cell", "mobile").split("[,\"]", -1)))
                .filter(KINDS::contains)
                .distinct()
                .collect(Collectors.joining(" "));
        String words = label.filter(text -> !text.isEmpty()).orElse(types);
        return words.isEmpty() ? "" : " (" + words + ")";
    }
}
