package dev.darm.node.team;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.darm.gateway.http.ModelFiles;
import dev.darm.node.files.FileHash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls onto a disk whose size the test decides. */
class ModelStoreTest {

    private static final int MIB = 1 << 20;

    @TempDir
    Path data;

    private final HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger asked = new AtomicInteger();

    ModelStoreTest() throws IOException {
        other.start();
    }

    @AfterEach
    void stop() {
        other.stop(0);
    }

    /** From now on the other node has a model of so many bytes; returns its hash. */
    private String offer(int bytes) throws IOException {
        byte[] model = new byte[bytes];
        other.createContext("/", exchange -> {
            asked.incrementAndGet();
            int from = Integer.parseInt(exchange.getRequestURI().getQuery().replace("from=", ""));
            try (exchange) {
                exchange.sendResponseHeaders(200, bytes - from);
                exchange.getResponseBody().write(model, from, bytes - from);
            }
        });
        return FileHash.of(Files.write(data.resolve("original"), model)).hex();
    }

    private Path part(String hash) throws IOException {
        return Files.createDirectories(data.resolve(ModelFiles.FOLDER)).resolve(hash + ".part");
    }

    /** @param spare the bytes that the disk has beyond its reserve, without the model */
    private Path pull(String hash, long spare) throws IOException {
        String address = "http://127.0.0.1:" + other.getAddress().getPort();
        return new ModelStore(
                        data,
                        List.of(address, address),
                        Optional.empty(),
                        folder -> ModelStore.RESERVE_BYTES + spare - Files.size(part(hash)))
                .pull(hash, line -> {}, () -> false);
    }

    @Test
    void aModelThatLeavesTheReserveIsPulled() throws IOException {
        assertThat(pull(offer(1_000), 1_000)).hasSize(1_000);
    }

    @Test
    void aPullThatEatsIntoTheReserveEndsGivesItsRoomBackAndTriesNoOtherNode() throws IOException {
        String hash = offer(5 * MIB);

        assertThatThrownBy(() -> pull(hash, MIB)).hasMessageContaining("less than 256 MiB of the disk");
        assertThat(data.resolve(ModelFiles.FOLDER)).isEmptyDirectory();
        assertThat(asked).hasValue(1);
    }

    @Test
    void aPullThatBrokeOffDoesNotGoOnOntoAFullDisk() throws IOException {
        String hash = offer(101_000);
        Files.write(part(hash), new byte[100_000]);

        assertThatThrownBy(() -> pull(hash, 0)).hasMessageContaining("less than 256 MiB of the disk");
    }
}
