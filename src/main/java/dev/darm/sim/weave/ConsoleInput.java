package dev.darm.sim.weave;

import java.io.IOException;
import java.io.InputStream;

/** The standard input: of a simulated machine one at which nobody sits, so that a program which ends at the next key goes on; else the JVM's own. */
final class ConsoleInput extends InputStream {

    private final InputStream real;

    ConsoleInput(InputStream real) {
        this.real = real;
    }

    /** Waits for ever when this is a simulated machine. */
    static boolean waits() {
        Surroundings here = WorldThread.here();
        return here != null && !here.await(() -> false, Long.MAX_VALUE);
    }

    @Override
    public int read() throws IOException {
        return waits() ? -1 : real.read();
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        return length > 0 && waits() ? -1 : real.read(bytes, from, length);
    }

    @Override
    public int available() throws IOException {
        return WorldThread.here() == null ? real.available() : 0;
    }

    @Override
    public void close() throws IOException {
        if (WorldThread.here() == null) real.close();
    }
}
