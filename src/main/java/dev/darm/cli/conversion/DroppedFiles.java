package dev.darm.cli.conversion;

import com.sun.management.OperatingSystemMXBean;
import dev.darm.gateway.port.ConversionPort;
import dev.darm.gateway.port.Refusal;
import java.lang.management.ManagementFactory;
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

    /** The process gets a quarter of the memory at most, and so does that for attachments: the node may take half. */
    private static final int SHARE = 4;

    private static final ConvertedView AS_IT_IS = new ConvertedView(List.of(), "");

    private final Semaphore turn = new Semaphore(1);

    @Override
    public CompletionStage<ConvertedView> convert(String name, byte[] file) {
        Optional<FileFormat> format =
                FileFormat.of(name, Arrays.copyOf(file, Math.min(file.length, FileFormat.START_BYTES)));
        if (format.isEmpty()) return CompletableFuture.completedStage(AS_IT_IS);
        if (!turn.tryAcquire())
            return CompletableFuture.failedStage(
                    new Refusal(429, "busy", "this node is reading another file", "one at a time; drop it again soon"));
        return CompletableFuture.supplyAsync(
                        () -> read(name, file, format.get()),
                        work -> Thread.ofVirtual().start(work))
                .whenComplete((_, _) -> turn.release());
    }

    private static ConvertedView read(String name, byte[] bytes, FileFormat format) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        try (TemporaryFile file = TemporaryFile.of(bytes);
                Conversion conversion = new Conversion(limits())) {
            List<TextView> texts = new ArrayList<>();
            Optional<LeftOut> leftOut = conversion.convert(file.path(), format, text -> {
                // the patience of a conversion begins anew with each mail
                if (System.nanoTime() > end)
                    throw notRead(name, "reading it took longer than " + PATIENCE.toSeconds() + " s", true);
                texts.add(new TextView(name + text.name(), text.format(), text.text()));
            });
            return new ConvertedView(texts, leftOut.map(LeftOut::words).orElse(""));
        } catch (NotConverted e) {
            // what looks like a chat may be any JSON
            if (e.isOfAnotherFormat(format)) return AS_IT_IS;
            throw notRead(name, e.reason(), e.mayPass());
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
