package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.DocumentReader.BadLine;
import dev.darm.memory.encoding.Value.Field;
import dev.darm.memory.encoding.Value.Fields;
import dev.darm.memory.encoding.Value.Items;
import dev.darm.memory.encoding.Value.Scalar;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records into passages. A <em>record</em> is a row of a table, an object in a list, or one of several like objects that their keys name: it becomes a table of one row, and so one
 * claim. Any other field is a setting, {@code key: value} under the keys above it. A long text is prose under the name of its record, and a record with a speaker and a time a message.
 */
final class RecordPassages {

    /** How deeply values may be nested. */
    static final int DEEPEST = 40;

    /** Of one file; a longer table is mostly one of measurements, and would fill a small node. */
    static final int MOST_RECORDS = 10_000;

    /** Of all passages of one file, each of which repeats its keys and headings. */
    private static final int MOST_CHARS = 8 << 20;

    /** Values that are kept at once, before it is known how many records they are. */
    static final int MOST_VALUES = 300_000;

    static final String TOO_MANY = "so is all behind it, for one file gives %d records or %d values at most; split it"
            .formatted(MOST_RECORDS, MOST_VALUES);

    private static final int LONGEST_KEY = 80;
    private static final int LONGEST_VALUE = 300;

    /** A longer record is several rows, each with its name. */
    private static final int LONGEST_ROW = 1200;

    private static final int MOST_HEADINGS = 5;

    private static final Pattern NAMING = Pattern.compile("(?i)(?:host|full|display)?[ _]?name|title|label");

    /** Ends a line of a passage, and not one of the file. */
    private static final String BREAK = "\u2028";

    private final String uri;
    private final List<Passage> passages = new ArrayList<>();
    private final List<BadLine> badLines = new ArrayList<>();
    private final ChatPassages chat;
    private int records;
    private long chars;

    /** A field whose value is short. */
    private record Cell(String key, String text) {}

    private RecordPassages(String uri) {
        this.uri = uri;
        this.chat = ChatPassages.ofMessages(uri);
    }

    /** The passages of a list of records. */
    static PassagesRead of(String uri, List<Value> records) {
        return ofDocuments(uri, List.of(new Items(1, records)));
    }

    /** The same for values of any form. */
    static PassagesRead ofDocuments(String uri, List<Value> documents) {
        RecordPassages reading = new RecordPassages(uri);
        for (Value document : documents) reading.read(document, with(List.of(), FileTitle.of(uri)));
        return new PassagesRead(reading.passages, reading.badLines, reading.records);
    }

    /** The same for values that stand under {@code headings} in a text. */
    static List<Passage> under(String uri, List<String> headings, List<Value> documents) {
        RecordPassages reading = new RecordPassages(uri);
        List<String> path = headings.stream().filter(part -> !part.isBlank()).toList();
        for (Value document : documents) reading.read(document, path);
        return reading.passages;
    }

    /** The same for a file that describes one thing: its fields stand under its name, or else under that of the file. */
    static PassagesRead ofThing(String uri, Fields thing) {
        String name = thing.fields().stream()
                .filter(field -> NAMING.matcher(field.key()).matches())
                .flatMap(field -> brief(field).stream())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElseGet(() -> uri.substring(uri.lastIndexOf('/') + 1, uri.lastIndexOf('.')));
        RecordPassages reading = new RecordPassages(uri);
        reading.read(thing, with(List.of(), name));
        return new PassagesRead(reading.passages, reading.badLines, reading.records);
    }

    private void read(Value value, List<String> path) {
        switch (value) {
            case Scalar text -> prose(text, path);
            case Items list -> items(list.items(), path);
            case Fields object -> {
                boolean named = areAlike(object);
                for (Field field : object.fields())
                    if (named && field.value() instanceof Fields record && !Secrets.isName(key(field.key())))
                        record(record, field.key(), path);
                    else setting(field, path);
            }
        }
    }

    private void items(List<Value> items, List<String> path) {
        int from = passages.size();
        boolean backwards = areNewestFirst(items);
        for (Value item : backwards ? items.reversed() : items)
            if (item instanceof Fields record) record(record, "", path);
            else read(item, path);
        // a passage is looked for by its line
        if (backwards) passages.subList(from, passages.size()).sort(Comparator.comparingInt(Passage::firstLine));
    }

    /** Messenger and Teams list the newest message first, and so each answer before its question. Not of too many, of which the newest are to be kept. */
    private static boolean areNewestFirst(List<Value> items) {
        if (items.size() >= MOST_RECORDS) return false;
        List<LocalDateTime> times = items.stream()
                .flatMap(item -> item instanceof Fields record ? RecordedMessage.of(record).stream() : Stream.empty())
                .flatMap(message -> message.time().stream())
                .toList();
        return times.size() > 1
                && times.getFirst().isAfter(times.getLast())
                && times.reversed().equals(times.stream().sorted().toList());
    }

    /** Whether two neighbours among its values are objects with half of their keys in common. */
    private static boolean areAlike(Fields object) {
        Set<String> before = Set.of();
        for (Field field : object.fields()) {
            if (!(field.value() instanceof Fields record)) continue;
            Set<String> keys = record.fields().stream().map(Field::key).collect(Collectors.toSet());
            long shared = keys.stream().filter(before::contains).count();
            if (shared > 0 && 2 * shared >= Math.min(keys.size(), before.size())) return true;
            before = keys;
        }
        return false;
    }

    private void setting(Field field, List<String> path) {
        Optional<String> text = brief(field);
        if (text.isEmpty()) read(field.value(), with(path, field.key()));
        else if (!text.get().isEmpty() && admits(field.value()))
            row(List.of(new Cell(key(field.key()), text.get())), field.value().line(), path);
    }

    /** @param named the key that names it; empty in a list */
    private void record(Fields record, String named, List<String> path) {
        if (named.isEmpty()
                && record.fields().size() == 1
                && !(record.fields().getFirst().value() instanceof Scalar)) {
            Field only = record.fields().getFirst();
            if (only.value() instanceof Fields inner && !Secrets.isName(key(only.key())))
                record(inner, only.key(), path);
            else setting(only, path);
            return;
        }
        if (!admits(record)) return;
        Fields post = unwrapped(record);
        Optional<RecordedMessage> message = RecordedMessage.of(post);
        if (message.isPresent()) {
            post.text("channel").or(() -> post.text("room_id")).ifPresent(chat::inChannel);
            chat.said(message.get(), record.line()).forEach(this::add);
            if (post.get("replies").orElse(post) instanceof Items replies)
                for (Value reply : replies.items())
                    if (reply instanceof Fields fields
                            && RecordedMessage.of(fields).isPresent()) record(fields, "", path);
            return;
        }
        List<Cell> cells = new ArrayList<>();
        List<Field> others = new ArrayList<>();
        if (!named.isEmpty()) cells.add(new Cell("", key(named)));
        part(record, "", cells, others);
        // as the variables of a container are listed
        if (cells.stream()
                .anyMatch(cell -> cell.key().matches("(?i)name|key")
                        && cell.text().matches("\\S+(?: \\(.*\\))?")
                        && Secrets.isName(cell.text().split(" ", 2)[0])))
            cells.replaceAll(
                    cell -> cell.key().equalsIgnoreCase("value") ? new Cell(cell.key(), Secrets.WITHHELD) : cell);
        Optional<Cell> name = named.isEmpty()
                ? cells.stream()
                        .filter(cell -> NAMING.matcher(cell.key()).matches())
                        .findFirst()
                : Optional.empty();
        Cell first = name.orElse(cells.isEmpty() ? new Cell("", "") : cells.getFirst());
        rows(cells, first, record.line(), path);
        for (Field other : others) read(other.value(), with(with(path, first.text()), other.key()));
    }

    /** The inner object of <code>{"type": "post", "post": {…}}</code>, as Mattermost writes each line; any other record itself. */
    private static Fields unwrapped(Fields record) {
        Optional<Value> inner = record.text("type")
                .filter(type -> type.matches("(?:direct_)?post"))
                .flatMap(record::get);
        return record.fields().size() == 2 && inner.orElse(record) instanceof Fields post ? post : record;
    }

    /** Parts the fields of a record, and of the objects directly within it, into the short ones and the others. */
    private static void part(Fields record, String outer, List<Cell> cells, List<Field> others) {
        for (Field field : record.fields()) {
            String key = key(outer + " " + key(field.key()));
            Optional<String> text = brief(field);
            if (text.isPresent()) {
                if (!text.get().isEmpty()) cells.add(new Cell(key, Sizes.spelt(key, text.get())));
            } else if (outer.isEmpty() && !key.isEmpty() && field.value() instanceof Fields inner)
                part(inner, key, cells, others);
            else others.add(new Field(key, field.value()));
        }
    }

    /** The value in one short line; a list of short values is one too. */
    private static Optional<String> brief(Field field) {
        boolean empty = field.value() instanceof Scalar scalar && scalar.text().isBlank();
        if (!empty && Secrets.isName(key(field.key()))) return Optional.of(Secrets.WITHHELD);
        List<Value> values = field.value() instanceof Items list ? list.items() : List.of(field.value());
        long length = 0;
        for (Value one : values)
            length += one instanceof Scalar scalar ? scalar.text().length() + ", ".length() : LONGEST_ROW + 1;
        if (length > (field.value() instanceof Scalar ? LONGEST_VALUE : LONGEST_ROW)) return Optional.empty();
        return Optional.of(values.stream()
                .map(one -> Texts.folded(SecretsInCode.without(((Scalar) one).text()))
                        .strip())
                .collect(Collectors.joining(", ")));
    }

    private void rows(List<Cell> cells, Cell name, int line, List<String> path) {
        List<Cell> row = new ArrayList<>();
        int length = 0;
        for (Cell cell : cells) {
            int more = cell.key().length() + cell.text().length() + ": ; ".length();
            if (length > 0 && length + more > LONGEST_ROW) {
                row(named(row, name), line, path);
                row.clear();
                length = 0;
            }
            row.add(cell);
            length += more;
        }
        if (!row.isEmpty()) row(named(row, name), line, path);
    }

    private static List<Cell> named(List<Cell> row, Cell name) {
        return row.contains(name)
                ? row
                : Stream.concat(Stream.of(name), row.stream()).toList();
    }

    /** A row of one cell would be none, so its key is a cell too. */
    private void row(List<Cell> cells, int line, List<String> path) {
        if (!hasRoom(true, line)) return;
        List<Cell> all = cells.size() > 1
                ? cells
                : List.of(
                        new Cell("", cells.getFirst().key()),
                        new Cell("", cells.getFirst().text()));
        List<List<String>> table = List.of(
                all.stream().map(cell -> cell.key().replace('`', '\'')).toList(),
                all.stream().map(cell -> cell.text().replace('`', '\'')).toList());
        add(new Passage(
                uri, line, Headings.join(path), String.join(BREAK, TableLines.of(table, true)), Optional.empty()));
    }

    /** A few words by themselves are an item of a list; a long text without blanks is a key or a picture. */
    private void prose(Scalar text, List<String> path) {
        String said = SecretsInCode.without(text.text()).strip();
        if (said.isEmpty() || !admits(text)) return;
        if (said.length() <= LONGEST_VALUE && !Assertion.states(said)) {
            if (!path.isEmpty()) row(List.of(new Cell(path.getLast(), Texts.folded(said))), text.line(), path);
        } else if (said.indexOf(' ') > 0) {
            JsonFacts.text(uri, text.line(), Headings.join(path), MarkdownInline.plain(said))
                    .forEach(this::add);
        }
    }

    private boolean admits(Value value) {
        boolean room = hasRoom(records < MOST_RECORDS, value.line());
        if (room) records++;
        return room;
    }

    private boolean hasRoom(boolean counted, int line) {
        boolean room = counted && chars <= MOST_CHARS;
        if (!room && badLines.isEmpty()) badLines.add(new BadLine(line, TOO_MANY));
        return room;
    }

    private void add(Passage passage) {
        chars += uri.length() + passage.heading().length() + passage.text().length();
        passages.add(passage);
    }

    private static String key(String written) {
        String key = Texts.folded(written.substring(0, Math.min(written.length(), LONGEST_KEY)))
                .strip();
        return key.isEmpty() || !Character.isHighSurrogate(key.charAt(key.length() - 1))
                ? key
                : key.substring(0, key.length() - 1);
    }

    /** The outermost heading stays, and the innermost ones. */
    private static List<String> with(List<String> path, String heading) {
        List<String> longer = new ArrayList<>(path);
        if (!heading.isBlank()) longer.add(key(heading));
        if (longer.size() > MOST_HEADINGS) longer.remove(1);
        return longer;
    }
}
