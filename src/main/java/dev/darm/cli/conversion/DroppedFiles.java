package dev.darm.cli.conversion;

import com.sun.management.OperatingSystemMXBean;
import dev.darm.gateway.port.ConversionPort;
import dev.darm.gateway.port.Refusal;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** The files that people drop into the console of a node. They are read one at a time, each by a {@link Conversion} that ends with it. */
public final class DroppedFiles implements ConversionPort {

    /** Less than a node gives a request. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** The reply lies in the heap of the node several times. */
    private static final long MOST_TEXT = 16 << 20;

    /** The process gets a quarter of the memory at most: the node may take half. */
    private static final int SHARE = 4;

    private final Semaphore turn = new Semaphore(1);

    @Override
    public CompletionStage<ConvertedView> convert(String name, byte[] file) {
        Optional<FileFormat> format =
                FileFormat.of(name, Arrays.copyOf(file, Math.min(file.length, FileFormat.START_BYTES)));
        if (format.isEmpty()) return CompletableFuture.completedStage(new ConvertedView(List.of()));
        if (!turn.tryAcquire())
            return CompletableFuture.failedStage(
                    new Refusal(429, "busy", "this node is reading another file", "one at a time; drop it again soon"));
        return CompletableFuture.supplyAsync(
                        () -> new ConvertedView(read(name, file, format.get())),
                        work -> Thread.ofVirtual().start(work))
                .whenComplete((_, _) -> turn.release());
    }

    private static List<TextView> read(String name, byte[] bytes, FileFormat format) {
        try {
            // for its owner alone, as all that is made this way
            Path file = Files.createTempFile("darm-dropped", "");
            // should the node be stopped meanwhile
            file.toFile().deleteOnExit();
            long end = System.nanoTime() + PATIENCE.toNanos();
            try (Conversion conversion = new Conversion(limits())) {
                Files.write(file, bytes);
                List<TextView> texts = new ArrayList<>();
                conversion.convert(file, format, text -> {
                    // the patience of a conversion begins anew with each mail
                    if (System.nanoTime() > end)
                        throw notRead(name, "reading it took longer than " + PATIENCE.toSeconds() + " s", true);
                    texts.add(new TextView(name + text.name(), text.format(), text.text()));
                });
                if (texts.isEmpty()) throw NotConverted.empty();
                return texts;
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (NotConverted e) {
            // what looks like a chat may be any JSON
            if (format.isGuessed() && !e.mayPass()) return List.of();
            throw notRead(name, e.reason(), e.mayPass());
        } catch (IOException e) {
            throw notRead(name, "this machine has no room for it in its temporary folder (" + e + ")", true);
        }
    }

    private static Refusal notRead(String name, String why, boolean elsewhere) {
        return new Refusal(
                422,
                "not-converted",
                name + " is not read: " + why,
                elsewhere ? "./darm ingest, on a machine with more to spare" : "a whole file with text in it");
    }

    private static ConversionLimits limits() {
        long megabytes =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() >> 20;
        ConversionLimits most = ConversionLimits.DEFAULT;
        return new ConversionLimits(
                (int) Math.min(most.heapMegabytes(), megabytes / SHARE), PATIENCE, most.unpackedBytes(), MOST_TEXT);
    }
}
