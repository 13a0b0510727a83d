package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.Document;
import dev.darm.memory.encoding.TextCoverage;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The way of an observation into the graph of the agents, and out again. */
class ObservationsTest {
    @Provide
    Arbitrary<String> names() {
        return Arbitraries.of("Documentation", "@shop/ui", "C++ core", "__init__", "auth_service", "v2.1");
    }

    @Provide
    Arbitrary<String> observations() {
        return Arbitraries.of(
                        "Listens on port 80",
                        "useOrders hook",
                        "AWS keys",
                        "TODO",
                        "Why?",
                        "initial documentation setup",
                        "It works.",
                        "Steps:",
                        "1. build",
                        "- ship",
                        "```",
                        "# Plan",
                        "|",
                        "a_b",
                        " ",
                        " ",
                        "\n",
                        "\n")
                .list()
                .ofMinSize(1)
                .ofMaxSize(8)
                .map(parts -> String.join("", parts).strip())
                .filter(text -> !text.isEmpty());
    }

    @Property(tries = 2_000)
    void whateverAnAgentObservesIsAClaimAndComesBackAsItWasTold(
            @ForAll("names") String name, @ForAll("observations") String text) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("about", name)
                .put("kind", "task_status")
                .put("text", text);
        Instant time = Instant.parse("2026-03-04T09:15:00Z");
        ToldWord told =
                ToldWord.taken(WordBody.read(body, new Caller(Optional.of("ada"), EnumSet.of(Right.WRITE))), time, 0);

        ToldGraph graph = new ToldGraph().take(Optional.of(new Document(told.uri(), time, told.passages())));

        assertThat(told.claims()).isNotEmpty();
        assertThat(TextCoverage.sentencesLeftOut(text, told.claims())).noneMatch(String::isBlank);
        assertThat(graph.view(Map.of(), true).entities()).singleElement().satisfies(entity -> {
            assertThat(entity.name()).isEqualTo(name);
            assertThat(entity.kind()).isEqualTo("task_status");
            assertThat(entity.observations()).map(one -> one.text()).containsExactly(text);
        });
    }
}
