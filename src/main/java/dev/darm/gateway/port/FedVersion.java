package dev.darm.gateway.port;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.library.LibraryMessage.Predecessor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The version of a document as a receipt names it, like an entity tag of HTTP. Whoever feeds that document again gives it back, and so tells the node
 * whether their copy has changed, and of a version that the node may not have heard of.
 *
 * @param parts one for each {@linkplain Document#part part} of the document
 */
public record FedVersion(List<PartVersion> parts) {

    private static final int DIGITS = 16;
    private static final String UNKNOWN = "0".repeat(DIGITS);
    private static final Pattern PART = Pattern.compile("([0-9a-f]{" + DIGITS + "})@(\\d{1,12})\\.(\\d{1,9})");

    /**
     * The version of one part.
     *
     * @param content the first digits of its hash
     * @param at when a node took it in
     */
    public record PartVersion(String content, Instant at) {

        static PartVersion of(Hash content, Instant at) {
            return new PartVersion(content.hex().substring(0, DIGITS), at);
        }

        boolean is(Hash other) {
            return other.hex().startsWith(content);
        }
    }

    public FedVersion {
        parts = List.copyOf(parts);
    }

    /** The version of a text that was sent at {@code sent} and got no receipt: it is that of no document. */
    public static FedVersion unknown(Instant sent) {
        return new FedVersion(List.of(new PartVersion(UNKNOWN, sent)));
    }

    /** The version that {@link #toString} gave {@code text} for; empty for any other text. */
    public static Optional<FedVersion> parse(String text) {
        List<PartVersion> parts = new ArrayList<>();
        for (String one : text.split(",", -1)) {
            Matcher part = PART.matcher(one);
            if (!part.matches()) return Optional.empty();
            parts.add(new PartVersion(
                    part.group(1),
                    Instant.ofEpochSecond(Long.parseLong(part.group(2)), Long.parseLong(part.group(3)))));
        }
        return Optional.of(new FedVersion(parts));
    }

    /** Whether a document with these parts is this version. */
    boolean is(List<Document> others) {
        return others.size() == parts.size()
                && IntStream.range(0, parts.size())
                        .allMatch(i -> parts.get(i).is(others.get(i).content()));
    }

    /**
     * This version of the part with {@code index}, from 0 on, as the library is to know it when it is fed {@code part}.
     *
     * @param asItWas whether the whole document is fed as this version again, and is to replace nothing newer
     */
    Optional<Predecessor> before(int index, Document part, boolean asItWas) {
        if (parts.getFirst().content().equals(UNKNOWN))
            return Optional.of(new Predecessor(parts.getFirst().at(), false));
        if (index >= parts.size()) return Optional.empty();
        PartVersion last = parts.get(index);
        return Optional.of(new Predecessor(last.at(), asItWas)).filter(_ -> asItWas || !last.is(part.content()));
    }

    @Override
    public String toString() {
        return parts.stream()
                .map(part -> part.content() + "@" + part.at().getEpochSecond() + "."
                        + part.at().getNano())
                .collect(Collectors.joining(","));
    }
}
