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
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that put the file of a model on a node of this machine, under the hash of its content. A file gets that name only when it is whole and has that hash. */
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

    @Command(
            name = "share",
            mixinStandardHelpOptions = true,
            description =
                    "Copies the file of a model to a node of this machine, from which others can pull it, and prints where it lies. Its name there is its SHA-256.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm models share qwen2.5-3b-q4.gguf")
    static final class Share extends ModelFileCommand {

        @Parameters(paramLabel = "FILE", description = "Such as a GGUF file.")
        Path file = Path.of("");

        @Override
        Path put(Path folder) throws IOException {
            if (!Files.isRegularFile(file)) throw new Failure(ExitCode.NO_INPUT, "there is no file " + file);
            Path part = Files.createTempFile(folder, "shared", ".part");
            try {
                say("Copying and hashing " + file + " …");
                String hash = FileHash.of(Files.copy(file, part, StandardCopyOption.REPLACE_EXISTING))
                        .hex();
                say("On another machine: ./darm models pull " + hash);
                return named(part, hash);
            } finally {
                Files.deleteIfExists(part);
            }
        }
    }

    @Command(
            name = "pull",
            mixinStandardHelpOptions = true,
            description =
                    "Fetches the file of a model from any node that has it, checks it against its hash, and prints where it lies. Interrupted, it goes on where it was.",
            footerHeading = "%nExamples:%n",
            footer = "  llama-server -m \"$(./darm models pull 6f1ed002…)\"")
    static final class Pull extends ModelFileCommand {

        @Parameters(paramLabel = "HASH", description = "Its SHA-256, as `models share` printed it.")
        String hash = "";

        @Override
        Path put(Path folder) throws IOException {
            if (!ModelFiles.isHash(hash))
                throw new Failure(ExitCode.USAGE, "'" + hash + "' is no hash; expected 64 hexadecimal digits");
            Path whole = folder.resolve(hash);
            if (Files.exists(whole) && FileHash.of(whole).hex().equals(hash)) return whole;
            Files.deleteIfExists(whole);
            Path part = folder.resolve(hash + ".part");
            List<String> failures = new ArrayList<>();
            for (String address : target.addresses())
                try {
                    if (isWholeFrom(address, part)) return named(part, hash);
                    failures.add(address + ": its file has another hash");
                } catch (IOException e) {
                    failures.add(address + ": " + Reason.of(e));
                }
            throw new Failure(ExitCode.UNAVAILABLE, "no node gave that file. " + String.join("; ", failures));
        }

        /** Where the hash is wrong, the beginning that was there may be to blame, so the node is asked once more for all. */
        private boolean isWholeFrom(String address, Path part) throws IOException {
            long from = Files.exists(part) ? Files.size(part) : 0;
            fetch(address, from, part);
            if (FileHash.of(part).hex().equals(hash)) return true;
            Files.delete(part);
            return from > 0 && isWholeFrom(address, part);
        }

        private void fetch(String address, long from, Path part) throws IOException {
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
