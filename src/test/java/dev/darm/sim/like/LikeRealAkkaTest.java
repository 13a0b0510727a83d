package dev.darm.sim.like;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Cluster;
import dev.darm.journey.FreePorts;
import dev.darm.sim.SimulatedCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each {@link Program} gives in the simulator, on two machines, what it gives on real Akka in this JVM. */
@Tag("simulated")
class LikeRealAkkaTest {

    private static final List<Program> PROGRAMS = Program.all();

    /** The port of the first actor system of a simulated machine; its second has the next. */
    private static final int SIMULATED_PORT = 25520;

    private static Map<String, String> real = Map.of();
    private static final Map<Long, Map<String, String>> SIMULATED = new TreeMap<>();

    @BeforeAll
    static void runAllPrograms() throws Exception {
        real = onRealAkka(PROGRAMS);
        for (long seed = 1; seed <= 2; seed++) SIMULATED.put(seed, inTheSimulator(PROGRAMS, seed));
    }

    static Stream<String> names() {
        return PROGRAMS.stream().map(Program::name);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("names")
    void aProgramGivesInTheSimulatorWhatItGivesOnRealAkka(String name) {
        assertThat(real.get(name)).as("%s, on real Akka", name).doesNotStartWith(Program.FAILED);
        SIMULATED.forEach((seed, results) -> assertThat(results.get(name))
                .as("%s, in the simulator with seed %d", name, seed)
                .isEqualTo(real.get(name)));
    }

    /** Outside of a run the simulator's agent leaves actor systems as they are. */
    static Map<String, String> onRealAkka(List<Program> programs) throws Exception {
        ActorSystem far = Node.newMember("far");
        try {
            Address address = Cluster.get(far).selfAddress();
            int sparePort = FreePorts.take();
            new Node(far, address, sparePort).serve(programs);
            ActorSystem near = Node.newMember("near");
            try {
                return new Node(near, address, sparePort).run(programs);
            } finally {
                Node.end(near);
            }
        } finally {
            Node.end(far);
        }
    }

    static Map<String, String> inTheSimulator(List<Program> programs, long seed) {
        Address address = new Address("akka", Node.CLUSTER, "far", SIMULATED_PORT);
        Function<String, Node> node = role -> new Node(Node.newMember(role), address, SIMULATED_PORT + 1);
        CompletableFuture<Map<String, String>> results = new CompletableFuture<>();
        try (SimulatedCluster cluster = SimulatedCluster.named(Node.CLUSTER)
                .seed(seed)
                .program("far", arguments -> node.apply("far").serve(programs))
                .program(
                        "near", arguments -> results.complete(node.apply("near").run(programs)))
                .config("akka.cluster.seed-nodes = []")
                .longestStep(Node.PATIENCE)
                .lan()
                .start()) {
            return cluster.await(results, Node.PATIENCE.multipliedBy(5));
        }
    }
}
