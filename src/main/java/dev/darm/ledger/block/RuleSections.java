package dev.darm.ledger.block;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The rules of a chain as the ledger carries them: named sections of keys with texts. What they mean is decided in the packages
 * above; the ledger itself understands {@link #FAST_PATH} and {@link #SEAT_TERMS}. A rule that no section states has its first value, which
 * whoever introduced it fixed for ever.
 *
 * @param sections by name, each with its values by key; a rule that is a list has any number of values, any other has one
 */
public record RuleSections(SortedMap<String, SortedMap<String, List<String>>> sections) implements Canonical {

    /** No section: every rule has its first value. */
    public static final RuleSections NONE = new RuleSections(Collections.emptySortedMap());

    /** Whether blocks are decided by prevotes alone where enough agree: {@code true} or {@code false}. */
    public static final Key FAST_PATH = new Key("ledger", "fast-path");

    /** Whether a change of seats names the height since which its validators have decided: {@code true} or {@code false}. */
    public static final Key SEAT_TERMS = new Key("ledger", "seat-terms");

    public static final int MAX_SECTIONS = 50;
    public static final int MAX_KEYS = 100;
    public static final int MAX_VALUES = 1_000;
    public static final int MAX_CHARS = 200;

    private static final int KIND = 0x27;
    private static final int VERSION = 1;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9.-]{0,59}");

    /** The place of a rule. */
    public record Key(String section, String name) implements Comparable<Key> {

        @Override
        public int compareTo(Key other) {
            int bySection = section.compareTo(other.section);
            return bySection != 0 ? bySection : name.compareTo(other.name);
        }

        @Override
        public String toString() {
            return section + "." + name;
        }
    }

    public RuleSections {
        if (sections.size() > MAX_SECTIONS)
            throw new IllegalArgumentException(
                    "rules have at most %d sections, not %d".formatted(MAX_SECTIONS, sections.size()));
        TreeMap<String, SortedMap<String, List<String>>> copy = new TreeMap<>();
        sections.forEach((name, section) -> copy.put(requireName("section", name), copied(name, section)));
        sections = Collections.unmodifiableSortedMap(copy);
    }

    private static SortedMap<String, List<String>> copied(String name, SortedMap<String, List<String>> section) {
        if (section.isEmpty() || section.size() > MAX_KEYS)
            throw new IllegalArgumentException(
                    "section %s: expected 1 to %d keys, found %d".formatted(name, MAX_KEYS, section.size()));
        TreeMap<String, List<String>> copy = new TreeMap<>();
        section.forEach((key, values) -> {
            if (values.size() > MAX_VALUES)
                throw new IllegalArgumentException(
                        "%s.%s: expected at most %d values, found %d".formatted(name, key, MAX_VALUES, values.size()));
            for (String value : values)
                if (value.isBlank() || value.length() > MAX_CHARS)
                    throw new IllegalArgumentException(
                            "%s.%s: a value has 1 to %d characters, and not only blanks: \"%s\""
                                    .formatted(name, key, MAX_CHARS, value));
            copy.put(requireName("key of section " + name, key), List.copyOf(values));
        });
        return Collections.unmodifiableSortedMap(copy);
    }

    private static String requireName(String what, String name) {
        if (!NAME.matcher(name).matches())
            throw new IllegalArgumentException(
                    "%s: expected 1 to 60 of a-z, 0-9, dot and hyphen, a letter first, found \"%s\""
                            .formatted(what, name));
        return name;
    }

    /** These with their rules as {@code values}. */
    public static RuleSections of(Map<Key, List<String>> values) {
        TreeMap<String, SortedMap<String, List<String>>> sections = new TreeMap<>();
        values.forEach((key, texts) ->
                sections.computeIfAbsent(key.section, none -> new TreeMap<>()).put(key.name, texts));
        return new RuleSections(sections);
    }

    /** The rules that are stated, by their place. */
    public SortedMap<Key, List<String>> values() {
        TreeMap<Key, List<String>> values = new TreeMap<>();
        sections.forEach((name, section) -> section.forEach((key, texts) -> values.put(new Key(name, key), texts)));
        return values;
    }

    /** The values of a rule; empty when no section states it. */
    public Optional<List<String>> find(Key key) {
        return Optional.ofNullable(sections.get(key.section)).map(section -> section.get(key.name));
    }

    public static RuleSections read(ByteReader from) {
        from.expect("rule sections", KIND, VERSION);
        SortedMap<String, SortedMap<String, List<String>>> sections =
                map(from, each -> map(each, values -> values.list(ByteReader::text)));
        return from.valid(() -> new RuleSections(sections));
    }

    private static <T> SortedMap<String, T> map(ByteReader from, Function<ByteReader, T> value) {
        TreeMap<String, T> map = new TreeMap<>();
        from.list(each -> {
            String key = each.text();
            if (!map.isEmpty() && map.lastKey().compareTo(key) >= 0)
                throw each.malformed(
                        "\"" + key + "\" stands behind \"" + map.lastKey() + "\"; expected each once, sorted");
            map.put(key, value.apply(each));
            return key;
        });
        return map;
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION).i32(sections.size());
        sections.forEach((name, section) -> {
            to.text(name).i32(section.size());
            section.forEach((key, values) -> to.text(key).list(values, ByteWriter::text));
        });
    }
}
