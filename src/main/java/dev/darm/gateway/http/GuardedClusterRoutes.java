package dev.darm.gateway.http;

import akka.actor.ExtendedActorSystem;
import akka.cluster.Cluster;
import akka.cluster.sharding.ClusterSharding;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.management.cluster.javadsl.ClusterHttpManagementRoutes;
import akka.management.javadsl.ManagementRouteProvider;
import akka.management.javadsl.ManagementRouteProviderSettings;
import dev.darm.gateway.port.GatewayDoor;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.Right;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Akka Management's cluster routes ({@code /cluster/members} and so on): whoever reads the port reads them, and what
 * changes the cluster (join, leave, down, prepare a shutdown) needs the token. DARM places its shards itself, without Cluster Sharding; {@code /cluster/shards}
 * tells of them in Akka Management's form, so that its tools show them.
 */
public final class GuardedClusterRoutes extends AllDirectives implements ManagementRouteProvider {

    private static final String SHARDS = "/cluster/shards";

    private final ExtendedActorSystem system;

    private record Kinds(List<String> entityTypeKeys) {}

    private record Shards(List<Shard> regions) {}

    private record Shard(String shardId, int numEntities) {}

    /** Akka Management calls this by reflection. */
    public GuardedClusterRoutes(ExtendedActorSystem system) {
        this.system = system;
    }

    @Override
    public Route routes(ManagementRouteProviderSettings settings) {
        GatewayDoor door = GatewayDoor.of(system);
        Cluster cluster = Cluster.get(system);
        Route read = ClusterHttpManagementRoutes.readOnly(cluster);
        Route all = ClusterHttpManagementRoutes.all(cluster);
        return extractUnmatchedPath(path -> !path.startsWith("/cluster")
                ? reject()
                : extractRequest(request -> {
                    try {
                        if (request.method().isSafe())
                            return shards(path, request, door).orElse(read);
                        door.authorize(GatewayRoutes.token(request));
                    } catch (Refusal refusal) {
                        return complete(Replies.refusal(refusal, request, system));
                    }
                    return all;
                }));
    }

    /** Empty for another path, such as that of entities which a program around this node shards by Akka. */
    private Optional<Route> shards(String path, HttpRequest request, GatewayDoor door) {
        if (path.equals(SHARDS)) {
            List<String> kinds = new ArrayList<>(GatewayPort.SHARDED);
            if (system.hasExtension(ClusterSharding.lookup()))
                kinds.addAll(ClusterSharding.get(system).getShardTypeNames());
            return Optional.of(complete(Replies.json(new Kinds(kinds))));
        }
        return GatewayPort.SHARDED.stream()
                .filter(kind -> path.equals(SHARDS + "/" + kind))
                .findFirst()
                .map(kind -> {
                    door.admit(GatewayRoutes.token(request), Right.READ);
                    return completeWithFuture(door.port()
                            .shards(kind)
                            .thenApply(held -> Replies.json(new Shards(held.entrySet().stream()
                                    .map(one -> new Shard(one.getKey(), one.getValue()))
                                    .toList())))
                            .exceptionally(error -> Replies.refusal(GatewayRoutes.refusal(request, error))));
                });
    }
}
