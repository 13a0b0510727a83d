package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.FedFiles.Fed;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The file behind {@link FedFiles}: JSON lines that are only added to, so that saving and catching up cost what changed. The first line is
 * drawn anew whenever the file is written anew, which tells other commands to read it from its start. Each further one is an object of
 * paths, with {@code null} for one that is gone. Earlier builds wrote one such object into a file of their own, which is read
 * until there is this one.
 */
final class FedLog {

    /** So many outdated entries are never worth writing all anew. */
    private static final int SLACK = 1_000;

    private final Path earlier;
    private final Path file;

    /** The first line; empty where there is none to add to. */
    private byte[] edition = {};

    /** Bytes that were read; behind them may stand half a line. */
    private long read;

    private long entries;

    /** @param earlier the file of earlier builds; the name of this one has an "l" more */
    FedLog(Path earlier) {
        this.earlier = earlier;
        this.file = earlier.resolveSibling(earlier.getFileName() + "l");
    }

    /** Brings {@code known}, which has what was read so far, up to the file. */
    void catchUp(Map<Path, Fed> known) {
        try (FileChannel channel = FileChannel.open(file)) {
            byte[] first = Channels.newInputStream(channel).readNBytes(edition.length);
            if (edition.length == 0 || !Arrays.equals(first, edition) || channel.size() < read) forget(known);
            takeIn(Channels.newInputStream(channel.position(read)).readAllBytes(), known);
        } catch (NoSuchFileException e) {
            forget(known);
            takeInEarlier(known);
        } catch (IOException e) {
            forget(known);
            throw new UncheckedIOException("cannot read " + file + ": " + Reason.of(e), e);
        }
    }

    private void takeInEarlier(Map<Path, Fed> known) {
        try {
            if (Files.exists(earlier)) apply(NodeApi.JSON.readTree(earlier.toFile()), known);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + earlier + ": " + Reason.of(e), e);
        }
    }

    private void forget(Map<Path, Fed> known) {
        known.clear();
        edition = new byte[0];
        read = 0;
        entries = 0;
    }

    private void takeIn(byte[] bytes, Map<Path, Fed> known) throws IOException {
        int from = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] != '\n') continue;
            if (edition.length == 0) edition = Arrays.copyOf(bytes, at + 1);
            else apply(NodeApi.JSON.readTree(bytes, from, at - from), known);
            from = at + 1;
        }
        if (edition.length == 0 && bytes.length > 0) throw new IOException("expected JSON lines");
        // the first two lines are written as one
        if (from == edition.length && read == 0 && bytes.length > 0)
            throw new IOException(
                    "it is cut short. Delete it; `./darm withdraw --source` then takes out the files that were deleted since they were fed");
        read += from;
    }

    private void apply(JsonNode paths, Map<Path, Fed> known) {
        for (Map.Entry<String, JsonNode> entry : paths.properties()) {
            Path path = Path.of(entry.getKey());
            if (entry.getValue().isNull()) known.remove(path);
            else known.put(path, fed(entry.getValue()));
        }
        entries += paths.size();
    }

    /** Writes {@code changes} behind what others wrote meanwhile, and brings {@code known} up to both. */
    void append(Map<Path, Optional<Fed>> changes, Map<Path, Fed> known) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (FileChannel lock =
                            FileChannel.open(beside(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock held = lock.lock()) {
                catchUp(known);
                changes.forEach(
                        (path, fed) -> fed.ifPresentOrElse(now -> known.put(path, now), () -> known.remove(path)));
                if (edition.length == 0 || entries > 2L * known.size() + SLACK || Files.size(file) > read)
                    writeAnew(known);
                else add(changes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + Reason.of(e), e);
        }
    }

    private void add(Map<Path, Optional<Fed>> changes) throws IOException {
        ObjectNode paths = NodeApi.JSON.createObjectNode();
        new TreeMap<>(changes)
                .forEach((path, fed) ->
                        paths.set(path.toString(), fed.map(FedLog::json).orElse(null)));
        byte[] line = line(paths);
        Files.write(file, line, StandardOpenOption.APPEND);
        read += line.length;
        entries += changes.size();
    }

    private void writeAnew(Map<Path, Fed> all) throws IOException {
        ObjectNode paths = NodeApi.JSON.createObjectNode();
        new TreeMap<>(all).forEach((path, fed) -> paths.set(path.toString(), json(fed)));
        byte[] first = line(UUID.randomUUID().toString());
        byte[] second = line(paths);
        Path next = beside(".new");
        Files.write(next, first);
        Files.write(next, second, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        edition = first;
        read = (long) first.length + second.length;
        entries = all.size();
    }

    private Path beside(String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    private static byte[] line(Object value) throws IOException {
        return (NodeApi.JSON.writeValueAsString(value) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static ObjectNode json(Fed fed) {
        ObjectNode entry = NodeApi.JSON.createObjectNode();
        entry.put("size", fed.stamp().size()).put("modified", fed.stamp().modified());
        if (!fed.acknowledged()) entry.put("acknowledged", false);
        fed.documents().forEach(entry.putArray("documents")::add);
        ObjectNode receipts = entry.putObject("receipts");
        new TreeMap<>(fed.receipts())
                .forEach((uri, last) -> receipts.putArray(uri).add(last.text()).add(last.version()));
        return entry;
    }

    private static Fed fed(JsonNode entry) {
        List<String> documents = new ArrayList<>();
        entry.path("documents").forEach(uri -> documents.add(uri.asText()));
        Map<String, LastReceipt> receipts = new HashMap<>();
        for (Map.Entry<String, JsonNode> one : entry.path("receipts").properties())
            receipts.put(
                    one.getKey(),
                    new LastReceipt(
                            one.getValue().path(0).asText(),
                            one.getValue().path(1).asText()));
        Stamp stamp =
                new Stamp(entry.path("size").asLong(), entry.path("modified").asLong());
        return new Fed(stamp, documents, entry.path("acknowledged").asBoolean(true), receipts);
    }
}
