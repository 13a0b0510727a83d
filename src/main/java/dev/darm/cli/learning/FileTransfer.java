package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeSubcommand;
import dev.darm.cli.deployment.Target;
import dev.darm.codec.Hash;
import dev.darm.node.ExitCode;
import dev.darm.node.files.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;

/** Files of adapters and bases on their way between this machine's disk and a node. */
final class FileTransfer {

    /** Bytes. As Base64 it needs a node that takes bodies of 700 KiB; the default is 8 MiB. */
    private static final int PIECE = 512 << 10;

    interface FileWork<T> {
        T run() throws IOException;
    }

    private FileTransfer() {}

    /** Turns what goes wrong with {@code file} into a failure that names it. */
    static <T> T reading(Path file, FileWork<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw new Failure(
                    ExitCode.DATA,
                    (e instanceof FileSystemException named ? named.getFile() : file) + ": " + Reason.of(e));
        } catch (IllegalArgumentException e) {
            throw new Failure(ExitCode.DATA, file + ": " + e.getMessage());
        }
    }

    /** Returns the head that has the file then. */
    static NodeApi upload(Target target, NodeApi api, byte[] file) {
        String hash = Hash.of(file).hex();
        NodeApi head = api;
        for (int offset = 0; offset < file.length; offset += PIECE) {
            ObjectNode piece = NodeSubcommand.object()
                    .put("file", hash)
                    .put("size", file.length)
                    .put("offset", offset)
                    .put(
                            "piece",
                            Base64.getEncoder()
                                    .encodeToString(
                                            Arrays.copyOfRange(file, offset, Math.min(file.length, offset + PIECE))));
            NodeApi.Reply reply = head.call(
                    "POST", "/darm/adapters/files", piece.toString(), "application/json", NodeSubcommand.PATIENCE);
            if (reply.status() != 200) throw NodeApi.refusal(reply);
            head = target.api(reply.address());
        }
        return head;
    }

    /** The file that has this hash. */
    static byte[] download(NodeApi api, String hash) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        JsonNode piece;
        do {
            piece = api.get("/darm/adapters/files/" + hash + "?offset=" + file.size(), NodeSubcommand.PATIENCE);
            file.writeBytes(Base64.getDecoder().decode(piece.path("piece").asText()));
        } while (file.size() < piece.path("size").asInt()
                && !piece.path("piece").asText().isEmpty());
        byte[] whole = file.toByteArray();
        if (!Hash.of(whole).hex().equals(hash))
            throw new Failure(ExitCode.DATA, "the node sent a file that has not the hash " + hash);
        return whole;
    }
}
