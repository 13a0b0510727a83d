package dev.darm.memory.claim;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.world.Effort;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.regex.Pattern;

/**
 * One statement: its text as the source has it (1 to {@link #MAX_CHARS} characters) and, when the source gave it in
 * three parts, those parts.
 *
 * <p>The id is SHA-256 of the normalised text: NFKC, lower case, white space folded, closing punctuation dropped. It names
 * the fact, not who said it or when; the seed's formula (text, time, node; 002 §3) names a nomination instead.
 */
public record Claim(String text, Optional<Triple> triple) implements Canonical {

    public static final int MAX_CHARS = 2000;

    private static final int KIND = 0x21;
    private static final int VERSION = 1;
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}]+");
    private static final Pattern CLOSING = Pattern.compile("[\\s.!;:,]+$");

    /** Dashes and quotation marks, which most prose has and normalising leaves as they are. */
    private static final String PRINTERS_MARKS = "\u2013\u2014\u2018\u2019\u201C\u201D\u203A";

    public Claim {
        if (text.isBlank() || text.length() > MAX_CHARS)
            throw new IllegalArgumentException("a claim has 1 to " + MAX_CHARS + " characters, not " + text.length());
    }

    public static Claim of(String text) {
        return new Claim(text, Optional.empty());
    }

    public static Claim of(Triple triple) {
        return new Claim(triple.subject() + " " + triple.relation() + " " + triple.object(), Optional.of(triple));
    }

    public static Claim read(ByteReader from) {
        from.expect("claim", KIND, VERSION);
        String text = from.text();
        return new Claim(text, from.bool() ? Optional.of(Triple.read(from)) : Optional.empty());
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION).text(text).bool(triple.isPresent());
        triple.ifPresent(value -> value.write(to));
    }

    /** Latest ids, each in the place that its text's hash code names: everybody asks for the id of a claim all the time. */
    private static final AtomicReferenceArray<Named> LATEST = new AtomicReferenceArray<>(4_096);

    /** @param bytes that were hashed */
    private record Named(String text, Hash id, int bytes) {}

    /** The hash by which the claim is known everywhere. */
    public Hash id() {
        int place = Math.floorMod(text.hashCode(), LATEST.length());
        Named latest = LATEST.get(place);
        if (latest != null && latest.text.equals(text)) {
            // simulated nodes share this table with each other and with earlier runs, so it must not save them time
            Effort.spend(Effort.HASH, latest.bytes);
            return latest.id;
        }
        byte[] named = ("darm-claim-1\n" + normalised()).getBytes(StandardCharsets.UTF_8);
        Hash id = Hash.of(named);
        LATEST.set(place, new Named(text, id, named.length));
        return id;
    }

    public String normalised() {
        return isPlain() ? normalisedPlainly() : normalisedUnicode();
    }

    private boolean isPlain() {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x7F && PRINTERS_MARKS.indexOf(c) < 0 || c < ' ' && (c < '\t' || c > '\r')) return false;
        }
        return true;
    }

    /** The same as {@link #normalisedUnicode} in one pass, for most texts. */
    private String normalisedPlainly() {
        StringBuilder folded = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean space = c <= ' ';
            if (space && (folded.isEmpty() || folded.charAt(folded.length() - 1) == ' ')) continue;
            folded.append(space ? ' ' : c >= 'A' && c <= 'Z' ? (char) (c + 32) : c);
        }
        int end = folded.length();
        while (end > 0 && " .!;:,".indexOf(folded.charAt(end - 1)) >= 0) end--;
        return folded.substring(0, end);
    }

    String normalisedUnicode() {
        String folded = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return CLOSING.matcher(SPACE.matcher(folded).replaceAll(" ").strip()).replaceAll("");
    }

    /** Whether {@code words} are the claim with the hexadecimal {@code id}, or that id itself. */
    public static boolean isNamedBy(String words, String id) {
        return words.strip().equalsIgnoreCase(id)
                || words.length() <= MAX_CHARS && of(words).id().hex().equals(id);
    }
}
