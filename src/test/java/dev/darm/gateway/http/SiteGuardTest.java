package dev.darm.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.Directives;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SiteGuardTest {

    private static ActorSystem system;

    @BeforeAll
    static void start() {
        system = ActorSystem.create(
                "site-guard", ConfigFactory.parseString("""
                    akka.loglevel = OFF
                    akka.management.http.hostname = "Pi1.lan"
                    darm.node.name = node-1
                    darm.gateway.hosts = [memory.example.org]
                    """).withFallback(ConfigFactory.defaultReference()));
    }

    @AfterAll
    static void stop() {
        system.terminate();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:8551",
                "[::1]:8551",
                "192.168.1.10",
                "localhost:8551",
                "LocalHost.",
                "node-1:8558",
                "node-1.local",
                "pi1.lan:8558",
                "memory.example.org"
            })
    void addressesAndTheNamesOfTheNodeAreServed(String host) throws Exception {
        assertThat(answer(host, "").status().intValue()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"site.example:8551", "localhost.site.example", "127.0.0.1.site.example", "org", "node-2"})
    void aNameThatIsNotTheNodesIsNotServed(String host) throws Exception {
        HttpResponse answer = answer(host, "");

        assertThat(answer.status().intValue()).isEqualTo(421);
        assertThat(answer.entity()
                        .toStrict(1000, system)
                        .toCompletableFuture()
                        .get()
                        .getData()
                        .utf8String())
                .contains("wrong-host", "darm.gateway.hosts");
    }

    /** Each row: the host that is asked, the origin of the page that asks, and the status. */
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:8551,     http://127.0.0.1:8551,          200",
        "pi1.lan,            http://PI1.lan,                 200",
        "127.0.0.1:8551,     https://memory.example.org:444, 200",
        "127.0.0.1:8551,     http://127.0.0.1:3000,          403",
        "127.0.0.1:8551,     https://site.example,           403",
        "127.0.0.1:8551,     null,                           403",
        "memory.example.org, https://site.example,           403"
    })
    void aPageOfAnotherSiteIsNotServed(String host, String origin, int status) throws Exception {
        assertThat(answer(host, origin).status().intValue()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "cross-site,  object,   403",
        "same-site,   empty,    403",
        "cross-site,  document, 200",
        "same-origin, script,   200",
        "none,        document, 200"
    })
    void anotherSiteMayLinkToTheNodeAndNotEmbedIt(String site, String destination, int status) throws Exception {
        HttpResponse answer = answer(HttpRequest.GET("http://localhost/ready")
                .addHeader(RawHeader.create("Sec-Fetch-Site", site))
                .addHeader(RawHeader.create("Sec-Fetch-Dest", destination)));

        assertThat(answer.status().intValue()).isEqualTo(status);
        assertThat(answer.getHeader("Cross-Origin-Resource-Policy")).isPresent();
    }

    private static HttpResponse answer(String host, String origin) throws Exception {
        HttpRequest request = HttpRequest.GET("http://" + host + "/ready").addHeader(RawHeader.create("Host", host));
        if (!origin.isEmpty()) request = request.addHeader(RawHeader.create("Origin", origin));
        return answer(request);
    }

    private static HttpResponse answer(HttpRequest request) throws Exception {
        return new SiteGuard(system)
                .around(Directives.complete("served"))
                .handler(system)
                .apply(request)
                .toCompletableFuture()
                .get(5, TimeUnit.SECONDS);
    }
}
