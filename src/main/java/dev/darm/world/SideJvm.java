package dev.darm.world;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The {@link SideProcess} of a real machine. Requests and replies go through its standard input and output, each behind a mark and its length. */
final class SideJvm implements SideProcess {

    /** Options in the environment can make a JVM print what is no reply. */
    private static final int MARK = 0xDA51_DE00;

    private static final int MOST_MINUTES = 10;

    private final Process process;
    private final DataOutputStream requests;
    private final DataInputStream replies;

    /** On Linux it has the priority of the calling thread. */
    SideJvm(Class<?> main) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xms16m",
                        "-Xmn8m",
                        "-XX:MaxRAMPercentage=25",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+DisplayVMOutputToStderr",
                        "-Xlog:disable",
                        "--add-modules=jdk.incubator.vector",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        requests = new DataOutputStream(process.getOutputStream());
        replies = new DataInputStream(process.getInputStream());
    }

    @Override
    public byte[] call(byte[] request) throws IOException {
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        answered.completeOnTimeout(false, MOST_MINUTES, TimeUnit.MINUTES).thenAccept(inTime -> {
            if (!inTime) close();
        });
        try {
            write(requests, request);
            return read(replies);
        } finally {
            answered.complete(true);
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
