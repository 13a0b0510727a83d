package dev.darm.cli.team;

import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.FileHash;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Reason;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.http.ModelFiles;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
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
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that put the file or folder of a model on a node of this machine, under the hash of its content. A file gets that name only when it is whole and has that hash. */
abstract class ModelFileCommand implements Callable<Integer> {

    private static final int PATIENCE_MILLIS = 30_000;
    private static final int SIGN_EVERY_BYTES = 64 << 20;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Option(
            names = "--on",
            paramLabel = "NODE",
            description = "The node of this machine (default: the first whose data folder is here).")
    String node = "";

    @Mixin
    Target target = new Target();

    /** Returns the file in {@code folder}. */
    abstract Path put(Path folder) throws IOException;

    @Override
    public Integer call() {
        Path data = target.deployment().nodes().stream()
                .filter(one ->
                        (node.isEmpty() || one.node().name().equals(node)) && Files.isDirectory(one.dataFolder()))
                .map(NodeConfig::dataFolder)
                .findFirst()
                .orElseThrow(() -> new Failure(
                        ExitCode.USAGE,
                        "no data folder of " + (node.isEmpty() ? "a node" : node)
                                + " is on this machine; expected a node that has run here"));
        try {
            new PrintWriter(spec.commandLine().getOut(), true)
                    .println(put(Files.createDirectories(data.resolve(ModelFiles.FOLDER)))
                            .toAbsolutePath()
                            .normalize());
            return ExitCode.OK.code();
        } catch (IOException e) {
            throw new Failure(ExitCode.DATA, "cannot put the file in " + data + ": " + Reason.of(e));
        }
    }

    void say(String line) {
        new PrintWriter(spec.commandLine().getErr(), true).println(line);
    }

    private static Path named(Path part, String hash) throws IOException {
        try (FileChannel written = FileChannel.open(part, StandardOpenOption.WRITE)) {
            written.force(true);
        }
        return Files.move(part, part.resolveSibling(hash), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The folder that {@code listed} describes, whose files lie beside it. */
    private static Path laidOut(FolderListing listing, Path listed) throws IOException {
        return listing.laidOut(listed.resolveSibling(""), listed.resolveSibling(listed.getFileName() + ".folder"));
    }

    @Command(
            name = "share",
            mixinStandardHelpOptions = true,
            description =
                    "Copies the file or folder of a model to a node of this machine, from which others can pull it, and prints where it lies. Its name there is its SHA-256.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm models share qwen2.5-3b-q4.gguf")
    static final class Share extends ModelFileCommand {

        @Parameters(
                paramLabel = "MODEL",
                description = "A file, such as GGUF, or a folder; its hidden files are left out.")
        Path file = Path.of("");

        @Override
        Path put(Path folder) throws IOException {
            if (!Files.exists(file)) throw new Failure(ExitCode.NO_INPUT, "there is no file or folder " + file);
            if (!Files.isDirectory(file)) return offered(copied(file, folder));
            FolderListing listing = new FolderListing(new TreeMap<>());
            for (String path : paths())
                listing.hashes()
                        .put(
                                path,
                                String.valueOf(
                                        copied(file.resolve(path), folder).getFileName()));
            if (listing.hashes().isEmpty()) throw new Failure(ExitCode.NO_INPUT, file + " has no file");
            Path part = Files.writeString(Files.createTempFile(folder, "shared", ".part"), listing.text());
            return laidOut(listing, offered(named(part, FileHash.of(part).hex())));
        }

        /** Those of a download from Hugging Face are links. */
        private List<String> paths() throws IOException {
            try (Stream<Path> all = Files.walk(file, FileVisitOption.FOLLOW_LINKS)) {
                return all.filter(Files::isRegularFile)
                        .map(one -> file.relativize(one).toString())
                        .filter(FolderListing::admits)
                        .toList();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        private Path offered(Path named) {
            say("On another machine: ./darm models pull " + named.getFileName());
            return named;
        }

        private Path copied(Path one, Path folder) throws IOException {
            Path part = Files.createTempFile(folder, "shared", ".part");
            try {
                say("Copying and hashing " + one + " …");
                return named(
                        part,
                        FileHash.of(Files.copy(one, part, StandardCopyOption.REPLACE_EXISTING))
                                .hex());
            } finally {
                Files.deleteIfExists(part);
            }
        }
    }

    @Command(
            name = "pull",
            mixinStandardHelpOptions = true,
            description =
                    "Fetches the file or folder of a model from any node that has it, checks it against its hash, and prints where it lies. Interrupted, it goes on where it was.",
            footerHeading = "%nExamples:%n",
            footer = "  llama-server -m \"$(./darm models pull 6f1ed002…)\"")
    static final class Pull extends ModelFileCommand {

        @Parameters(paramLabel = "HASH", description = "Its SHA-256, as `models share` printed it.")
        String wanted = "";

        @Override
        Path put(Path folder) throws IOException {
            if (!ModelFiles.isHash(wanted))
                throw new Failure(ExitCode.USAGE, "'" + wanted + "' is no hash; expected 64 hexadecimal digits");
            Path whole = pulled(wanted, folder);
            Optional<FolderListing> listing = FolderListing.in(whole);
            if (listing.isEmpty()) return whole;
            for (String hash : listing.get().hashes().values()) pulled(hash, folder);
            return laidOut(listing.get(), whole);
        }

        private Path pulled(String hash, Path folder) throws IOException {
            Path whole = folder.resolve(hash);
            if (Files.exists(whole) && FileHash.of(whole).hex().equals(hash)) return whole;
            Files.deleteIfExists(whole);
            Path part = folder.resolve(hash + ".part");
            List<String> failures = new ArrayList<>();
            for (String address : target.addresses())
                try {
                    if (isWholeFrom(address, hash, part)) return named(part, hash);
                    failures.add(address + ": its file has another hash");
                } catch (IOException e) {
                    failures.add(address + ": " + Reason.of(e));
                }
            throw new Failure(
                    ExitCode.UNAVAILABLE, "no node gave the file " + hash + ". " + String.join("; ", failures));
        }

        /** Where the hash is wrong, the beginning that was there may be to blame, so the node is asked once more for all. */
        private boolean isWholeFrom(String address, String hash, Path part) throws IOException {
            long from = Files.exists(part) ? Files.size(part) : 0;
            fetch(address, hash, from, part);
            if (FileHash.of(part).hex().equals(hash)) return true;
            Files.delete(part);
            return from > 0 && isWholeFrom(address, hash, part);
        }

        private void fetch(String address, String hash, long from, Path part) throws IOException {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create(NodeApi.withScheme(address) + "/darm/models/files/" + hash + "?from=" + from)
                            .toURL()
                            .openConnection();
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(PATIENCE_MILLIS);
            connection.setReadTimeout(PATIENCE_MILLIS);
            target.token().ifPresent(token -> connection.setRequestProperty("Authorization", "Bearer " + token));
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
                for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
                    out.write(piece, 0, read);
                    have += read;
                    if (have % SIGN_EVERY_BYTES < read) say("%d MiB from %s …".formatted(have >> 20, address));
                }
            }
        }
    }
}
