package dev.darm.node.swarm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.swarm.CharterEdition;
import dev.darm.swarm.Sealed;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.genome.Lineage;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A swarm in a file, the same for real nodes and the simulator: lines of JSON. The first has the charter, the others a piece each, and the last says how many
 * pieces there were and has a hash of all lines, so that a file which was cut short or rearranged is noticed. Every method that reads throws {@link Damaged} for what is no such file.
 */
public record SavedSwarm(Path file) {

    private static final String BEGINNING = "{\"darmSwarm\":";
    private static final int VERSION = 1;

    /** Characters that hold a seal and the counts behind it. */
    private static final int END_OF_A_LINE = 100;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The things that a file holds. */
    public record Contents(int agents, long memories) {}

    /** The number of its agents, and the sentences that the swarm was taught. */
    public record Survey(int agents, List<Lesson> lessons) {}

    /**
     * Agents or memories, as {@link SwarmDoor#add} takes them.
     *
     * @param first the number of agents in the pieces before it
     * @param line of the file, from 1
     */
    public record Piece(String sealed, int first, int agents, int memories, int line) {}

    /** A file that is not as it was written; the message says where. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        private Damaged(Path file, String why) {
            super(file + " " + why + "; expected a file as `./darm swarm export` wrote it");
        }
    }

    /** The pieces of a file, one after the other. */
    public final class Pieces implements Closeable {
        private final BufferedReader from;
        private int line;
        private int agents;

        /** Of the lines so far. */
        private Hash hash = Hash.ZERO;

        private Pieces() throws IOException {
            this.from = Files.newBufferedReader(file);
        }

        /** Empty behind the last. */
        public Optional<Piece> next() throws IOException {
            if (line == 0) charter();
            String before = hash.hex();
            JsonNode read = line();
            if (read.has("pieces") && read.path("pieces").asInt() == line - 2 && from.readLine() == null) {
                // earlier builds wrote none
                if (read.path("hash").asText(before).equals(before)) return Optional.empty();
                throw new Damaged(file, "is damaged: a line was changed, moved or repeated");
            }
            if (!read.has("piece")) throw new Damaged(file, "is cut short, or lacks lines");
            Piece piece = new Piece(
                    read.path("piece").asText(),
                    agents,
                    read.path("agents").asInt(),
                    read.path("memories").asInt(),
                    line);
            agents += piece.agents();
            return Optional.of(piece);
        }

        private String charter() throws IOException {
            JsonNode first = line();
            if (first.path("darmSwarm").asInt() != VERSION)
                throw new Damaged(file, "is no saved swarm of version " + VERSION);
            return first.path("charter").asText();
        }

        private JsonNode line() throws IOException {
            String text = from.readLine();
            line++;
            if (text != null) hash = behind(hash, text);
            try {
                return text == null ? JSON.missingNode() : JSON.readTree(text);
            } catch (JsonProcessingException e) {
                throw new Damaged(
                        file, line == 1 && !isOne() ? "is no saved swarm" : "is cut short or damaged in line " + line);
            }
        }

        @Override
        public void close() throws IOException {
            from.close();
        }
    }

    /** Whether the file begins as a saved swarm does. */
    public boolean isOne() throws IOException {
        if (!Files.isRegularFile(file)) return false;
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(BEGINNING.length()), StandardCharsets.UTF_8).equals(BEGINNING);
        }
    }

    /** As {@link SwarmDoor#restore} takes it. */
    public String charter() throws IOException {
        try (Pieces pieces = pieces()) {
            return pieces.charter();
        }
    }

    public Pieces pieces() throws IOException {
        return new Pieces();
    }

    /** Reads all of it. */
    public Contents contents() throws IOException {
        Contents found = new Contents(0, 0);
        try (Pieces pieces = pieces()) {
            for (Optional<Piece> one = pieces.next(); one.isPresent(); one = pieces.next())
                found = new Contents(
                        found.agents + one.get().agents(),
                        found.memories + one.get().memories());
        }
        return found;
    }

    /** Reads all of it, and opens the charter and every piece, as nodes would. */
    public Survey survey() throws IOException {
        List<Lesson> lessons = new ArrayList<>();
        try (Pieces pieces = pieces()) {
            opened(
                    new Piece(pieces.charter(), 0, 0, 0, 1),
                    text -> Sealed.read(Base64.getDecoder().decode(text), CharterEdition::read));
            for (Optional<Piece> one = pieces.next(); one.isPresent(); one = pieces.next())
                lessons.addAll(opened(one.get(), SwarmExport::lessonsIn));
            return new Survey(pieces.agents, lessons);
        }
    }

    /** Whether one of its agents is {@code ancestor} or descends from it. Any lineage has a genome, so a mistyped one would start a swarm of one that never lived. */
    public boolean hasKinOf(Lineage ancestor) throws IOException {
        try (Pieces pieces = pieces()) {
            for (Optional<Piece> one = pieces.next(); one.isPresent(); one = pieces.next())
                if (one.get().agents() > 0 && opened(one.get(), text -> SwarmExport.hasKinOf(text, ancestor)))
                    return true;
        }
        return false;
    }

    private <T> T opened(Piece piece, Function<String, T> read) throws Damaged {
        try {
            return read.apply(piece.sealed());
        } catch (IllegalArgumentException | MalformedBytes e) {
            throw new Damaged(file, "is damaged in line " + piece.line());
        }
    }

    /**
     * Writes the pages of an export; a file of that name is replaced only when the new one is whole.
     *
     * @param pageAt gives the page at a cursor, the first at the empty one
     */
    public Contents write(Function<String, SwarmExport.Page> pageAt) throws IOException {
        SwarmExport.Page page = pageAt.apply("");
        Path part = Path.of(file + ".part");
        part.toFile().deleteOnExit();
        Contents written = new Contents(0, 0);
        try (Writer to = Files.newBufferedWriter(part)) {
            Hash hash = write(
                    to,
                    Hash.ZERO,
                    JSON.createObjectNode().put("darmSwarm", VERSION).put("charter", page.piece()));
            int pieces = 0;
            for (String next = page.next(); next != null; next = page.next(), pieces++) {
                page = pageAt.apply(next);
                written = new Contents(written.agents + page.agents(), written.memories + page.memories());
                hash = write(
                        to,
                        hash,
                        JSON.createObjectNode()
                                .put("piece", page.piece())
                                .put("agents", page.agents())
                                .put("memories", page.memories()));
            }
            write(to, hash, JSON.createObjectNode().put("pieces", pieces).put("hash", hash.hex()));
        }
        try (FileChannel whole = FileChannel.open(part, StandardOpenOption.WRITE)) {
            whole.force(true);
        }
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        return written;
    }

    /** Returns the hash of the lines with this one. */
    private static Hash write(Writer to, Hash before, JsonNode line) throws IOException {
        String text = line.toString();
        to.write(text + "\n");
        return behind(before, text);
    }

    /** A line is known by its end, which has the {@linkplain Sealed seal} of its piece; that tells of damage within it, and so names the line. */
    private static Hash behind(Hash before, String line) {
        String end = line.substring(Math.max(0, line.length() - END_OF_A_LINE));
        return Hash.of(before.toBytes(), end.getBytes(StandardCharsets.UTF_8));
    }
}
