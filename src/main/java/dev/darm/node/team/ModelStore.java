package dev.darm.node.team;

import dev.darm.gateway.http.ModelFiles;
import dev.darm.gateway.port.Refusal;
import dev.darm.node.files.FileHash;
import dev.darm.node.files.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The models in the data folder of a node, each file under the SHA-256 of its content. A file gets that name only when it is whole and has that hash. Its methods block. */
public final class ModelStore {

    private static final int PATIENCE_MILLIS = 30_000;
    private static final int SIGN_EVERY_BYTES = 64 << 20;

    private static final int LOOK_EVERY_BYTES = 4 << 20;

    /** Stays free for the journal and the chain, which lie on the same disk. Chosen. */
    static final long RESERVE_BYTES = 256L << 20;

    private static final class NoRoom extends IOException {

        private static final long serialVersionUID = 1;

        NoRoom() {
            super("it would leave less than " + (RESERVE_BYTES >> 20) + " MiB of the disk to the node");
        }
    }

    /** No node gave a file; the message says what each did. */
    public static final class NotGiven extends IOException {

        private static final long serialVersionUID = 1;

        private NotGiven(String why) {
            super(why);
        }
    }

    /** Tells the bytes that can still be written on the disk of a folder. */
    @FunctionalInterface
    interface Room {
        long at(Path folder) throws IOException;
    }

    private final Path folder;
    private final List<String> addresses;
    private final Optional<String> token;
    private final Room room;

    /** @param addresses the URLs of the nodes to pull from, which take {@code token} */
    public ModelStore(Path data, List<String> addresses, Optional<String> token) {
        this(data, addresses, token, folder -> Files.getFileStore(folder).getUsableSpace());
    }

    ModelStore(Path data, List<String> addresses, Optional<String> token, Room room) {
        this.room = room;
        this.folder = data.resolve(ModelFiles.FOLDER).toAbsolutePath().normalize();
        this.addresses = addresses;
        this.token = token;
    }

    /** Copies a file, or a folder without its hidden files, and returns where that lies. */
    public Path share(Path model, Consumer<String> progress) throws IOException {
        Files.createDirectories(folder);
        Path shared = Files.isDirectory(model) ? listed(model, progress) : copied(model, progress);
        progress.accept("On another machine: ./darm models pull " + shared.getFileName());
        return laidOut(shared, FolderListing.in(shared));
    }

    private Path listed(Path model, Consumer<String> progress) throws IOException {
        FolderListing listing = new FolderListing(new TreeMap<>());
        for (String path : paths(model))
            listing.hashes()
                    .put(
                            path,
                            String.valueOf(copied(model.resolve(path), progress).getFileName()));
        if (listing.hashes().isEmpty()) throw new IOException(model + " has no file");
        Path part = Files.createTempFile(folder, "shared", ".part");
        // a temporary file is for its owner alone, who need not be the node's user
        Files.delete(part);
        return named(part, FileHash.of(Files.writeString(part, listing.text())).hex());
    }

    /** Those of a download from Hugging Face are links. */
    private static List<String> paths(Path model) throws IOException {
        try (Stream<Path> all = Files.walk(model, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile)
                    .map(one -> model.relativize(one).toString())
                    .filter(FolderListing::admits)
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Path copied(Path file, Consumer<String> progress) throws IOException {
        Path part = Files.createTempFile(folder, "shared", ".part");
        try {
            progress.accept("Copying and hashing " + file + " …");
            return named(
                    part,
                    FileHash.of(Files.copy(file, part, StandardCopyOption.REPLACE_EXISTING))
                            .hex());
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static Path named(Path part, String hash) throws IOException {
        try (FileChannel written = FileChannel.open(part, StandardOpenOption.READ)) {
            written.force(true);
        }
        return Files.move(part, part.resolveSibling(hash), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The folder that {@code file} lists; itself where it is a model. */
    private Path laidOut(Path file, Optional<FolderListing> listing) throws IOException {
        return listing.isEmpty() ? file : listing.get().laidOut(folder, folder.resolve(file.getFileName() + ".folder"));
    }

    /** {@link #pull} on a thread of its own. */
    CompletionStage<Path> pullAside(String hash, Consumer<String> progress, BooleanSupplier cancelled) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return pull(hash, progress, cancelled);
                    } catch (IOException e) {
                        throw new Refusal(
                                409,
                                "not-pulled",
                                Reason.of(e),
                                "a hash that `./darm models share` printed on a node that is up");
                    }
                },
                Thread::startVirtualThread);
    }

    /** Fetches the file or folder of that hash from any node that has it, and returns where it lies. It goes on where an earlier try broke off. */
    public synchronized Path pull(String hash, Consumer<String> progress, BooleanSupplier cancelled)
            throws IOException {
        Files.createDirectories(folder);
        Path whole = new Pull(hash, progress, cancelled).whole();
        Optional<FolderListing> listing = FolderListing.in(whole);
        if (listing.isPresent())
            for (String part : listing.get().hashes().values()) new Pull(part, progress, cancelled).whole();
        return laidOut(whole, listing);
    }

    /** The fetching of one file. */
    private final class Pull {
        private final String hash;
        private final Path part;
        private final Consumer<String> progress;
        private final BooleanSupplier cancelled;

        Pull(String hash, Consumer<String> progress, BooleanSupplier cancelled) {
            this.hash = hash;
            this.part = folder.resolve(hash + ".part");
            this.progress = progress;
            this.cancelled = cancelled;
        }

        Path whole() throws IOException {
            Path whole = folder.resolve(hash);
            if (Files.exists(whole) && FileHash.of(whole).hex().equals(hash)) return whole;
            Files.deleteIfExists(whole);
            List<String> failures = new ArrayList<>();
            for (String address : addresses)
                try {
                    if (isWholeFrom(address)) return named(part, hash);
                    failures.add(address + ": its file has another hash");
                } catch (NoRoom e) {
                    Files.delete(part);
                    throw e;
                } catch (IOException e) {
                    if (cancelled.getAsBoolean()) throw e;
                    failures.add(address + ": " + Reason.of(e));
                }
            throw new NotGiven("no node gave the file " + hash + ". " + String.join("; ", failures));
        }

        /** Where the hash is wrong, the beginning that was there may be to blame, so the node is asked once more for all. */
        private boolean isWholeFrom(String address) throws IOException {
            long from = Files.exists(part) ? Files.size(part) : 0;
            fetch(address, from);
            if (FileHash.of(part).hex().equals(hash)) return true;
            Files.delete(part);
            return from > 0 && isWholeFrom(address);
        }

        private void fetch(String address, long from) throws IOException {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(address + "/darm/models/files/" + hash + "?from=" + from)
                            .toURL()
                            .openConnection();
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(PATIENCE_MILLIS);
            connection.setReadTimeout(PATIENCE_MILLIS);
            token.ifPresent(bearer -> connection.setRequestProperty("Authorization", "Bearer " + bearer));
            int status = connection.getResponseCode();
            if (status != 200)
                throw new IOException(
                        status == 404
                                ? "it has not got it"
                                : status == 401 ? "it wants the fleet's token" : "it answered " + status);
            try (InputStream in = connection.getInputStream();
                    OutputStream out =
                            Files.newOutputStream(part, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                byte[] piece = new byte[1 << 16];
                long have = from;
                long nextLook = from;
                for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
                    if (cancelled.getAsBoolean()) throw new InterruptedIOException("it was cancelled");
                    if (have >= nextLook) {
                        if (room.at(folder) < RESERVE_BYTES) throw new NoRoom();
                        nextLook = have + LOOK_EVERY_BYTES;
                    }
                    out.write(piece, 0, read);
                    have += read;
                    if (have % SIGN_EVERY_BYTES < read)
                        progress.accept("%d MiB from %s …".formatted(have >> 20, address));
                }
            }
        }
    }
}
