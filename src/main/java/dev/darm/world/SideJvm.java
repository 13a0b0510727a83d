package dev.darm.world;

import com.sun.management.OperatingSystemMXBean;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The {@link SideProcess} of a real machine. Requests and replies go through its standard input and output, each behind a mark and its length. */
final class SideJvm implements SideProcess {

    /** Options in the environment can make a JVM print what is no reply. */
    private static final int MARK = 0xDA51_DE00;

    /** Enough for a base of four million parameters. */
    private static final int HEAP_MEGABYTES = 192;

    /** Bytes beside the node's heap: this heap, and what both JVMs take outside of theirs. */
    private static final long ROOM = 540L << 20;

    private final Process process;
    private final DataOutputStream requests;
    private final DataInputStream replies;

    /** On Linux it has the priority of the calling thread. */
    SideJvm(Class<?> main) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms16m",
                        "-Xmn8m",
                        "-Xmx" + HEAP_MEGABYTES + "m",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+DisplayVMOutputToStderr",
                        "-Xlog:disable",
                        "--add-modules=jdk.incubator.vector",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName())
                .start();
        requests = new DataOutputStream(process.getOutputStream());
        replies = new DataInputStream(process.getInputStream());
    }

    /** Whether this machine, or the control group, has memory for one even when the node's heap is full. */
    static boolean hasRoom() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
                        - Runtime.getRuntime().maxMemory()
                >= ROOM;
    }

    @Override
    public byte[] call(byte[] request) throws IOException {
        try {
            write(requests, request);
            return read(replies);
        } catch (IOException e) {
            throw new IOException(lastWords().orElse(e.toString()), e);
        }
    }

    /** Of a process that has ended by itself. */
    private Optional<String> lastWords() {
        try {
            if (!process.waitFor(1, TimeUnit.SECONDS)) return Optional.empty();
            String said = process.errorReader()
                    .lines()
                    .filter(line -> !line.startsWith("WARNING") && !line.startsWith("Picked up"))
                    .findFirst()
                    .orElse("nothing");
            return Optional.of("exit code " + process.exitValue() + ", and it said " + said);
        } catch (UncheckedIOException _) {
            return Optional.of("it was ended");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    static void write(DataOutputStream to, byte[] message) throws IOException {
        to.writeInt(MARK);
        to.writeInt(message.length);
        to.write(message);
        to.flush();
    }

    static byte[] read(DataInputStream from) throws IOException {
        if (from.readInt() != MARK) throw new IOException("it wrote something else than a reply");
        byte[] message = new byte[from.readInt()];
        from.readFully(message);
        return message;
    }
}
