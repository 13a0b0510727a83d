package dev.darm.world;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.function.UnaryOperator;

/**
 * A JVM beside a node's for long arithmetic. It has the optimising compiler and vector instructions, which a node does without, and a heap of its own, so its
 * garbage stops none of the node's threads. It ends with the node, also with one that is killed. For one caller at a time.
 */
public interface SideProcess extends AutoCloseable {

    /**
     * Waits for the reply to {@code request}.
     *
     * @throws IOException when the process has ended or is closed meanwhile; it says why
     */
    byte[] call(byte[] request) throws IOException;

    /** Ends the process; from any thread. */
    @Override
    void close();

    /** The body of the {@code main} of such a process: it answers requests until the node is gone. */
    static void serve(UnaryOperator<byte[]> answer) throws IOException {
        DataInputStream requests = new DataInputStream(new BufferedInputStream(System.in));
        DataOutputStream replies = new DataOutputStream(System.out);
        // a line of a log would be taken for a reply
        System.setOut(System.err);
        try {
            while (true) SideJvm.write(replies, answer.apply(SideJvm.read(requests)));
        } catch (EOFException _) {
            // the node has closed its end
        }
    }
}
