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
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The process that makes other formats Markdown, seen from the command that feeds them. It starts with the first file that needs it,
 * serves all that follow, and is started anew after a file that ended it.
 */
public final class Conversion implements AutoCloseable {

    /** Of an answer: a text follows, the file is done, the reason why it gives none, what it leaves out, or a file within it. */
    static final int TEXT = 1;

    static final int DONE = 2;
    static final int REFUSED = 3;
    static final int OMISSION = 4;
    static final int ATTACHMENT = 5;

    private static final int OUT_OF_MEMORY = 3;

    private final ConversionLimits limits;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(work -> {
        Thread thread = new Thread(work, "conversion");
        thread.setDaemon(true);
        return thread;
    });
    private @Nullable Worker worker;

    /** Reads attachments, so that one which ends its process does not end the reading of the mails behind it. */
    private @Nullable Conversion inner;

    private record Worker(Process process, DataOutputStream out, DataInputStream in) {}

    /** Takes the texts of a file one after the other. */
    public interface Taker {
        void take(ConvertedText text);

        /** Whether it holds on to the texts that it once got of the attachment of this name; that is not read then. Asked for mailboxes alone, whose mails never change. */
        default boolean keeps(String attachment) {
            return false;
        }
    }

    public Conversion(ConversionLimits limits) {
        this.limits = limits;
    }

    /**
     * Hands over the texts of {@code file} as they come, those of its attachments too.
     *
     * @return what it holds that was not read
     * @throws NotConverted when it gives none, or no more: the message says why
     */
    public Optional<LeftOut> convert(Path file, FileFormat format, Taker taker) throws NotConverted {
        Reading reading = new Reading(taker, format == FileFormat.MAILBOX);
        try {
            pieces(file, format, reading::take);
        } catch (NotConverted e) {
            if (!e.isEmpty()) throw e;
        }
        Optional<String> words = reading.omissions.words();
        if (reading.bytes > 0) return words.map(leftOut -> new LeftOut(leftOut, List.copyOf(reading.forNow)));
        if (!reading.forNow.isEmpty()) throw NotConverted.forNow("it holds only " + words.orElseThrow());
        throw words.map(NotConverted::emptyBut).orElseGet(NotConverted::empty);
    }

    /** One file with its attachments, to which its limits apply as to a whole. */
    private final class Reading {

        private final Taker taker;
        private final boolean mailbox;
        private final Omissions omissions = new Omissions();
        private final List<String> forNow = new ArrayList<>();
        private long bytes;
        private long lastText = System.nanoTime();

        Reading(Taker taker, boolean mailbox) {
            this.taker = taker;
            this.mailbox = mailbox;
        }

        void take(Converted piece) {
            switch (piece) {
                case ConvertedText text -> {
                    bytes += 1 + text.text().getBytes(StandardCharsets.UTF_8).length;
                    taker.take(text);
                    lastText = System.nanoTime();
                }
                case Omission omission -> omissions.add(omission);
                // a mailbox of which nothing is left but what is kept is not empty
                case Attachment attachment when mailbox && taker.keeps(attachment.name()) -> bytes++;
                case Attachment attachment -> {
                    try {
                        read(attachment);
                    } catch (NotConverted e) {
                        omissions.add(attachment.unread(e.reason()));
                        if (e.mayPass()) forNow.add(attachment.name());
                    }
                }
            }
        }

        private void read(Attachment attachment) throws NotConverted {
            if (bytes > limits.textBytes())
                throw NotConverted.forNow("there were " + TextSink.size(limits.textBytes()) + " of text before it");
            if (System.nanoTime() - lastText > limits.patience().toNanos())
                throw NotConverted.forNow("those before it took too long");
            if (inner == null) inner = new Conversion(limits);
            // all or nothing: a part would pass for the whole when the mailbox is read again
            List<Converted> pieces = new ArrayList<>();
            try (TemporaryFile file = TemporaryFile.of(attachment.bytes())) {
                inner.pieces(file.path(), attachment.format(), pieces::add);
            } catch (NotConverted e) {
                if (!e.mayPass()) takeAll(attachment, pieces);
                throw e;
            }
            takeAll(attachment, pieces);
        }

        private void takeAll(Attachment attachment, List<Converted> pieces) {
            for (Converted piece : pieces)
                take(
                        switch (piece) {
                            case ConvertedText(String name, boolean markdown, String text) ->
                                new ConvertedText(attachment.name() + name, markdown, text);
                            case Omission omission -> omission.within(attachment.file());
                            case Attachment deeper -> deeper.unread("it lies within another");
                        });
        }
    }

    private void pieces(Path file, FileFormat format, Consumer<Converted> taker) throws NotConverted {
        Worker asked = ready();
        try {
            asked.out().writeUTF(format.name());
            asked.out().writeUTF(file.toAbsolutePath().toString());
            asked.out().flush();
            for (Converted piece = next(asked); piece != null; piece = next(asked)) taker.accept(piece);
        } catch (TimeoutException e) {
            end(asked);
            throw NotConverted.forNow(
                    "reading it took longer than " + limits.patience().toSeconds() + " s");
        } catch (IOException e) {
            throw NotConverted.forNow(whyEnded(asked));
        } catch (RuntimeException e) {
            // the rest of this file must not pass for the next one
            end(asked);
            throw e;
        }
    }

    private @Nullable Converted next(Worker asked) throws IOException, TimeoutException, NotConverted {
        Future<@Nullable Converted> answer = reader.submit(() -> read(asked.in()));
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

    private static @Nullable Converted read(DataInputStream in) throws IOException, NotConverted {
        return switch (in.readByte()) {
            case TEXT ->
                new ConvertedText(in.readUTF(), in.readBoolean(), new String(bytes(in), StandardCharsets.UTF_8));
            case OMISSION -> new Omission(Omission.Kind.valueOf(in.readUTF()), in.readUTF());
            case ATTACHMENT -> new Attachment(in.readUTF(), FileFormat.valueOf(in.readUTF()), bytes(in));
            case DONE -> null;
            case REFUSED -> throw new NotConverted(in.readUTF());
            default -> throw new EOFException("no answer of this protocol");
        };
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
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
        if (inner != null) inner.close();
        inner = null;
    }

    @Override
    public void close() {
        rest();
        reader.shutdownNow();
    }
}
