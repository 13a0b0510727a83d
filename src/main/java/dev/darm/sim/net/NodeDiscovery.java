package dev.darm.sim.net;

import akka.actor.ExtendedActorSystem;
import akka.discovery.Lookup;
import akka.discovery.ServiceDiscovery;
import java.util.List;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/** Stands in for DNS, Kubernetes and their kin where Cluster Bootstrap looks for its peers: whatever the service is called, it finds the nodes of the plan. */
public final class NodeDiscovery extends ServiceDiscovery {

    /** The setting with their names. */
    public static final String NODES = "darm.sim.discovered";

    private final List<ResolvedTarget> nodes;

    public NodeDiscovery(ExtendedActorSystem system) {
        this.nodes = system.settings().config().getStringList(NODES).stream()
                .map(node -> new ResolvedTarget(node, Option.empty(), Option.empty()))
                .toList();
    }

    @Override
    public Future<Resolved> lookup(Lookup lookup, FiniteDuration patience) {
        return Future.successful(new Resolved(
                lookup.serviceName(), CollectionConverters.asScala(nodes).toList()));
    }
}
