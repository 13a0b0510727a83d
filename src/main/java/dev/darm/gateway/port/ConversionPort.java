package dev.darm.gateway.port;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The making of text from files of other formats, for a browser, which has no parsers. It happens outside of the node's process, and stores nothing. */
public interface ConversionPort {

    /** Bytes of the largest file; the node holds it in heap meanwhile. */
    int LARGEST_FILE = 32 << 20;

    /** Of a node within another program, which has no process for that. */
    ConversionPort NONE = (_, _) -> CompletableFuture.failedStage(new Refusal(
            409, "no-conversion", "this node reads plain text only", "./darm ingest, which reads the file"));

    /** The documents in a file called {@code name}. Fails with a {@link Refusal} that says why the file gives none. */
    CompletionStage<ConvertedView> convert(String name, byte[] file);

    /**
     * @param documents as {@code POST /darm/ingest} takes them; none where the file is of no other format, and can be fed as it is
     * @param leftOut what the file holds that was not read, in words for people; empty where there is nothing
     */
    record ConvertedView(List<TextView> documents, String leftOut) {}

    /** @param format {@code markdown} or {@code text} */
    record TextView(String uri, String format, String text) {}
}
