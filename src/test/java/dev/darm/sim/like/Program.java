package dev.darm.sim.like;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A program for a cluster of two nodes, <i>near</i> and <i>far</i>. All programs share these and run at the same time.
 * So each has names of its own, and its result must depend neither on timing nor on who goes first.
 *
 * @param far makes the actors that the program needs on the far node, before that founds the cluster
 * @param near runs on the near node once that is a member, and may wait
 */
record Program(String name, Consumer<Node> far, Body near) {

    /** The beginning of the result of a program that threw. */
    static final String FAILED = "FAILED: ";

    interface Body {
        Object run(Node node) throws Exception;
    }

    /** A program that needs nothing of the far node. */
    Program(String name, Body near) {
        this(name, node -> {}, near);
    }

    static List<Program> all() {
        return Stream.of(
                        ActorPrograms.all(),
                        SystemPrograms.all(),
                        RemotePrograms.all(),
                        TcpPrograms.all(),
                        ClusterPrograms.all(),
                        HttpPrograms.all(),
                        UdpPrograms.all(),
                        PersistencePrograms.all(),
                        TimePrograms.all(),
                        TopicPrograms.all())
                .flatMap(List::stream)
                .toList();
    }

    String result(Node node) {
        try {
            return String.valueOf(near.run(node));
        } catch (Exception e) {
            return FAILED + e;
        }
    }
}
