package dev.darm.cli.conversion;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The process that makes other formats Markdown, seen from the command that feeds them. It starts with the first file that needs it,
 * serves all that follow, and is started anew after a file that ended it.
 */
public final class Conversion implements AutoCloseable {

    /** Of an answer: a text follows, the file is done, or the reason why it gives none. */
    static final int TEXT = 1;

    static final int DONE = 2;
    static final int REFUSED = 3;

    private static final int OUT_OF_MEMORY = 3;

    private final ConversionLimits limits;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(work -> {
        Thread thread = new Thread(work, "conversion");
        thread.setDaemon(true);
        return thread;
    });
    private @Nullable Worker worker;

    private record Worker(Process process, DataOutputStream out, DataInputStream in) {}

    /** Takes the texts of a file one after the other. */
    public interface Taker {
        void take(ConvertedText text);
    }

    public Conversion(ConversionLimits limits) {
        this.limits = limits;
    }

    /**
     * Hands over the texts of {@code file} as they come.
     *
     * @throws NotConverted when it gives none, or no more: the message says why
     */
    public void convert(Path file, FileFormat format, Taker taker) throws NotConverted {
        Worker asked = ready();
        try {
            asked.out().writeUTF(format.name());
            asked.out().writeUTF(file.toAbsolutePath().toString());
            asked.out().flush();
            for (ConvertedText text = next(asked); text != null; text = next(asked)) taker.take(text);
        } catch (TimeoutException e) {
            end(asked);
            throw NotConverted.forNow(
                    "reading it took longer than " + limits.patience().toSeconds() + " s");
        } catch (IOException e) {
            throw NotConverted.forNow(whyEnded(asked));
        }
    }

    private @Nullable ConvertedText next(Worker asked) throws IOException, TimeoutException, NotConverted {
        Future<@Nullable ConvertedText> answer = reader.submit(() -> read(asked.in()));
        try {
            return answer.get(limits.patience().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NotConverted refused) throw refused;
            throw new IOException("no answer", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(asked);
            throw NotConverted.forNow("it was interrupted");
        }
    }

    private static @Nullable ConvertedText read(DataInputStream in) throws IOException, NotConverted {
        return switch (in.readByte()) {
            case TEXT -> {
                String name = in.readUTF();
                boolean markdown = in.readBoolean();
                byte[] text = new byte[in.readInt()];
                in.readFully(text);
                yield new ConvertedText(name, markdown, new String(text, StandardCharsets.UTF_8));
            }
            case DONE -> null;
            case REFUSED -> throw new NotConverted(in.readUTF());
            default -> throw new EOFException("no answer of this protocol");
        };
    }

    private Worker ready() throws NotConverted {
        Worker running = worker;
        if (running != null && running.process().isAlive()) return running;
        try {
            Process process = new ProcessBuilder(command())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            Worker started = new Worker(
                    process,
                    new DataOutputStream(process.getOutputStream()),
                    new DataInputStream(new BufferedInputStream(process.getInputStream())));
            worker = started;
            return started;
        } catch (IOException e) {
            throw NotConverted.forNow("the process that reads it cannot start: " + e.getMessage());
        }
    }

    /** The same program in a small JVM that ends when its memory does and fetches nothing that a file names. */
    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + limits.heapMegabytes() + "m",
                "-Xss2m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.awt.headless=true",
                "-Dorg.apache.commons.logging.Log=org.apache.commons.logging.impl.NoOpLog",
                "-Djavax.xml.accessExternalDTD=",
                "-Djavax.xml.accessExternalSchema=",
                "-cp",
                System.getProperty("java.class.path"),
                ConversionProcess.class.getName()));
        command.addAll(limits.arguments());
        return command;
    }

    private String whyEnded(Worker ended) {
        end(ended);
        return ended.process().exitValue() == OUT_OF_MEMORY
                ? "reading it takes more than " + limits.heapMegabytes() + " MB of memory"
                : "the process that read it broke down";
    }

    private void end(Worker ended) {
        worker = null;
        try {
            // one that ends by itself says by its code why
            if (!ended.process().waitFor(200, TimeUnit.MILLISECONDS)) {
                ended.process().destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            ended.process().destroyForcibly();
        }
    }

    /** Ends the process until the next file needs it, so that nothing lies in memory for hours. */
    public void rest() {
        Worker running = worker;
        if (running != null) running.process().destroyForcibly();
        worker = null;
    }

    @Override
    public void close() {
        rest();
        reader.shutdownNow();
    }
}
