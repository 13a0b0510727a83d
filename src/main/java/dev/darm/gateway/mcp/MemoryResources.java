package dev.darm.gateway.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.gateway.mcp.NodeCalls.Reply;
import dev.darm.memory.claim.Claim;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The resources that a client can read by their addresses: the documents that results name as sources, and single claims. */
final class MemoryResources {

    /** A kind of resource: the name in a pair of braces is what a client fills in, with percent signs for what is special. */
    record Template(String uriTemplate, String name, String title, String description) {}

    private static final String DOCUMENT = "darm://document/";
    private static final String CLAIM = "darm://claim/";

    static final List<Template> TEMPLATES = List.of(
            new Template(
                    DOCUMENT + "{uri}",
                    "document",
                    "A document of shared memory",
                    "The text of a document by the uri that results name as a source, percent-encoded"),
            new Template(
                    CLAIM + "{id}",
                    "claim",
                    "A claim of shared memory",
                    "A claim by its id, with who stands behind it"));

    private static final int MOST_LISTED = 100;
    private static final int NOT_FOUND = 404;

    static final String TYPE = "text/plain";

    private final NodeCalls node;

    MemoryResources(NodeCalls node) {
        this.node = node;
    }

    /** A document that a client may offer to its user. */
    record Listed(String uri, String name) {}

    /** The first {@value #MOST_LISTED} documents by name; more are read by their addresses. None when the speaker may not read. */
    CompletionStage<List<Listed>> list(Speaker speaker) {
        return node.call("/darm/documents?limit=" + MOST_LISTED, Optional.empty(), speaker.authorization())
                .thenApply(reply -> {
                    List<Listed> all = new ArrayList<>();
                    for (JsonNode document : reply.body().path("documents"))
                        all.add(new Listed(
                                DOCUMENT
                                        + URLEncoder.encode(document.asText(), StandardCharsets.UTF_8)
                                                .replace("+", "%20"),
                                document.asText()));
                    return all;
                });
    }

    /** The text behind {@code uri}; empty when there is no such thing. The stage fails when {@code uri} is malformed or the node cannot tell. */
    CompletionStage<Optional<String>> read(String uri, Speaker speaker) {
        boolean claim = uri.startsWith(CLAIM);
        if (!claim && !uri.startsWith(DOCUMENT)) return CompletableFuture.completedFuture(Optional.empty());
        String name;
        try {
            name = URLDecoder.decode(uri.substring((claim ? CLAIM : DOCUMENT).length()), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(uri
                    + " is not percent-encoded; expected such as " + DOCUMENT + "100%25.md for the document 100%.md"));
        }
        String path = (claim ? "/darm/history?claim=" : "/darm/documents/text?uri=")
                + URLEncoder.encode(name, StandardCharsets.UTF_8);
        return node.call(path, Optional.empty(), speaker.authorization())
                .thenApply(reply -> text(reply, claim)
                        // for what is no id a node gives the claim that is nearest
                        .filter(any -> !claim
                                || Claim.isNamedBy(name, reply.body().path("id").asText())
                                || name.matches("\\p{XDigit}{64}")));
    }

    private static Optional<String> text(Reply reply, boolean claim) {
        if (reply.status() == NOT_FOUND) return Optional.empty();
        if (reply.status() >= 300) throw new IllegalStateException(ToolText.error(reply));
        return Optional.of(claim ? ToolText.history(reply.body()) : whole(reply.body()));
    }

    private static String whole(JsonNode document) {
        StringBuilder text = new StringBuilder(ToolText.QUOTED_DOCUMENT + "\n\n");
        String heading = "";
        for (JsonNode passage : document.path("passages")) {
            String now = passage.path("heading").asText("");
            if (!now.equals(heading) && !now.isEmpty())
                text.append("# ").append(ToolText.passage(now)).append("\n\n");
            heading = now;
            text.append(ToolText.passage(passage.path("text").asText())).append("\n\n");
        }
        return text.toString().stripTrailing();
    }
}
