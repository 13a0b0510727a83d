package dev.darm.sim.net;

import akka.actor.ExtendedActorSystem;
import akka.discovery.Lookup;
import akka.discovery.ServiceDiscovery;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/** Stands in for DNS, Kubernetes and their kin where Cluster Bootstrap looks for its peers: whatever the service is called, it finds those nodes of the plan that run. */
public final class NodeDiscovery extends ServiceDiscovery {

    /** The setting with their names. */
    public static final String NODES = "darm.sim.discovered";

    private final Engine engine;
    private final List<String> nodes;

    public NodeDiscovery(ExtendedActorSystem system) {
        this.engine = Objects.requireNonNull(Swap.machine(), "discovery outside a simulated machine")
                .engine();
        this.nodes = system.settings().config().getStringList(NODES);
    }

    @Override
    public Future<Resolved> lookup(Lookup lookup, FiniteDuration patience) {
        List<ResolvedTarget> running = nodes.stream()
                .flatMap(node -> Stream.ofNullable(engine.machine(node)))
                .filter(Machine::alive)
                .map(node -> new ResolvedTarget(node.name(), Option.empty(), Option.empty()))
                .toList();
        return Future.successful(new Resolved(
                lookup.serviceName(), CollectionConverters.asScala(running).toList()));
    }
}
