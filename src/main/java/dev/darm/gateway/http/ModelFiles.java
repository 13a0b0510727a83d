package dev.darm.gateway.http;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import dev.darm.gateway.port.Refusal;
import dev.darm.world.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The files of models in a node's folder {@code models}, each under its SHA-256, for other machines to pull. Who pulls one checks it; the node only hands out bytes. */
public final class ModelFiles {

    public static final String FOLDER = "models";

    private static final int PIECE = 256 << 10;

    private static final class Reading {
        final Disk.DiskFile file;
        long position;

        Reading(Disk.DiskFile file, long position) {
            this.file = file;
            this.position = position;
        }

        Optional<ByteString> next() throws IOException {
            ByteBuffer piece = ByteBuffer.allocate(PIECE);
            int read = file.read(position, piece);
            position += read;
            return read == 0 ? Optional.empty() : Optional.of(ByteString.fromArrayUnsafe(piece.array(), 0, read));
        }
    }

    private ModelFiles() {}

    public static boolean isHash(String name) {
        return name.matches("[0-9a-f]{64}");
    }

    /** The bytes of the file {@code hash} from the parameter {@code from} on. */
    static HttpResponse file(Disk disk, String hash, Query query) {
        long from = Parameters.of(query, List.of("from"))
                .number("from", 0, Long.MAX_VALUE)
                .orElse(0);
        String path = FOLDER + "/" + hash;
        try {
            if (!isHash(hash) || !disk.exists(path))
                throw Refusal.notFound(
                        "unknown-file",
                        "this node has no file of a model with that hash",
                        "one that `./darm models share` printed on its machine");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return HttpResponse.create()
                .withEntity(HttpEntities.create(
                        ContentTypes.APPLICATION_OCTET_STREAM,
                        Source.unfoldResource(
                                () -> new Reading(disk.open(path), from),
                                Reading::next,
                                reading -> reading.file.close())));
    }
}
