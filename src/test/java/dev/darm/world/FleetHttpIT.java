package dev.darm.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Against a real server on the loopback address that answers too much, or never comes to an end. */
class FleetHttpIT {

    private final FleetHttp http = new FleetHttp();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    FleetHttpIT() throws IOException {
        server.setExecutor(threads);
        server.createContext("/flood", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            for (int megabyte = 0; megabyte < 100; megabyte++)
                exchange.getResponseBody().write(new byte[1 << 20]);
            exchange.close();
        });
        server.createContext("/stall", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        server.createContext("/away", exchange -> {
            exchange.getResponseHeaders().add("Location", "/flood");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        http.close();
        server.stop(0);
        threads.shutdownNow();
    }

    private HttpCaller.Response get(String path, Duration timeout) throws Exception {
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
        return http.send(new HttpCaller.Request(address, Optional.empty(), Map.of(), timeout, 1 << 20))
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES);
    }

    @Test
    void anAnswerEndsAtItsSizeAndAtItsTimeAndLeadsNowhereElse() throws Exception {
        assertThatThrownBy(() -> get("/flood", Duration.ofMinutes(1))).hasMessageContainingAll("/flood", "1048576");
        assertThatThrownBy(() -> get("/stall", Duration.ofSeconds(1))).hasMessageContaining("timed out");
        assertThat(get("/away", Duration.ofMinutes(1)).headers()).containsEntry("location", "/flood");
    }

    private HttpCaller.Response query(String address, Duration timeout) throws Exception {
        return http.query(URI.create(address), "{}", timeout)
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES);
    }

    @Test
    void aQueryEndsLikewiseAndSaysWhereNothingListens() throws Exception {
        String here = "http://127.0.0.1:" + server.getAddress().getPort();

        assertThatThrownBy(() -> query(here + "/flood", Duration.ofMinutes(1)))
                .hasMessageContainingAll("/flood", "more than 67108864 bytes");
        assertThatThrownBy(() -> query(here + "/stall", Duration.ofSeconds(1))).hasMessageContaining("timed out");
        assertThat(query(here + "/away", Duration.ofMinutes(1)).status()).isEqualTo(302);
        assertThatThrownBy(() -> query("file:/etc/hostname", Duration.ofMinutes(1)))
                .hasMessageContaining("http://");
        // by this cause a node knows that its machine runs no encoder
        assertThatThrownBy(() -> query("http://127.0.0.1:1/", Duration.ofMinutes(1)))
                .hasMessageContaining("nothing listens there")
                .hasRootCauseInstanceOf(ConnectException.class);
    }
}
