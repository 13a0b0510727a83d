package dev.darm.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.gateway.port.GatewayPort.Feed;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.ProvenancePort.RememberedView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.model.ModelTerms;
import dev.darm.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node that has taken a withdrawal does not wait for the block. */
@Tag("simulated")
class WithdrawnSimTest {

    private static final long SECOND = 1_000_000_000L;
    private static final String GATE = "What is the code of the gate?";
    private static final String BARN = "What is the code of the barn?";

    private static final class Withdraws implements Invariant {

        boolean done;

        @Override
        public String name() {
            return "withdraws";
        }

        @Override
        public Optional<String> look(Fleet fleet) {
            return Optional.empty();
        }

        @Override
        public Optional<String> atEnd(Fleet fleet) {
            aDocument(fleet);
            aWord(fleet);
            done = true;
            return Optional.empty();
        }
    }

    @Test
    void nothingIsAnsweredFromWhatWasWithdrawnAMomentAgo() {
        Withdraws withdraws = new Withdraws();

        RunResult run = Simulation.run(
                Scenario.read(
                        Path.of("src/test/resources/dev/darm/scenario/run/withdrawn.conf"), Path.of(""), Set.of()),
                1,
                RunOptions.quiet().checking(List.of(withdraws)));

        assertThat(run.violation()).isEmpty();
        assertThat(withdraws.done).isTrue();
    }

    private static void aDocument(Fleet fleet) {
        at(fleet, 0, port -> ask(port, GATE));
        pass(fleet, 1);
        assertThat(at(fleet, 0, port -> ask(port, GATE)).tier()).isEqualTo("RRC");

        AnswerView after =
                at(fleet, 0, port -> port.provenance().withdraw("gate.md").thenCompose(any -> ask(port, GATE)));

        assertThat(after.text()).isNull();
        assertThat(at(fleet, 0, port -> ask(port, BARN)).sources())
                .as("what another document says too")
                .extracting(GatewayPort.SourceView::uri)
                .containsExactly("barn.md");

        pass(fleet, 5);
        at(
                fleet,
                1,
                port -> port.ingest(
                        new Feed("gate.md", "The code of the gate is 7300.", Optional.empty(), Optional.empty())));
        pass(fleet, 10);
        assertThat(at(fleet, 0, port -> ask(port, GATE)).text())
                .as("fed again at another node")
                .contains("7300");
    }

    private static void aWord(Fleet fleet) {
        Word word = new Word(
                "ada",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "The boiler stands in the cellar. The ladder hangs in the shed.",
                Optional.empty());
        RememberedView told = at(fleet, 0, port -> port.provenance().remember(word, source -> false));
        pass(fleet, 10);
        assertThat(at(fleet, 0, WithdrawnSimTest::recall)).hasSize(2);

        List<String> after = at(
                fleet,
                0,
                port -> port.provenance()
                        .retract(
                                told.source(),
                                Hash.ofHex(told.claims().getFirst().id()))
                        .thenCompose(any -> recall(port)));

        assertThat(after).containsExactly("The ladder hangs in the shed.");

        List<String> left =
                at(fleet, 0, port -> port.provenance().withdraw("agent:ada").thenCompose(any -> recall(port)));

        assertThat(left).as("what only short-term memory has").isEmpty();
    }

    private static CompletionStage<AnswerView> ask(GatewayPort port, String question) {
        return port.ask(question, MemoryFilter.NONE, ModelTerms.USUAL);
    }

    private static CompletionStage<List<String>> recall(GatewayPort port) {
        return port.recall("boiler ladder", 5, true, MemoryFilter.NONE)
                .thenApply(all -> all.found().stream()
                        .map(FindView::text)
                        .filter(text -> !text.contains("code"))
                        .toList());
    }

    private static <T> T at(Fleet fleet, int place, Function<GatewayPort, CompletionStage<T>> call) {
        SimulatedNode node = List.copyOf(fleet.nodes()).get(place);
        CompletableFuture<T> reply = new CompletableFuture<>();
        node.machine()
                .submit(
                        node.machine().incarnation(),
                        () -> call.apply(Objects.requireNonNull(node.port())).thenAccept(reply::complete));
        fleet.engine().runUntil(reply::isDone, fleet.engine().now() + 60 * SECOND);
        return reply.resultNow();
    }

    private static void pass(Fleet fleet, int seconds) {
        fleet.engine().runUntil(() -> false, fleet.engine().now() + seconds * SECOND);
    }
}
