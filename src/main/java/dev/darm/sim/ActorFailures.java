package dev.darm.sim;

import akka.actor.ActorPath;
import dev.darm.sim.engine.Causes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps the first failure of an application's actor that {@link ClusterPlan#noActorFailures} does not allow. */
final class ActorFailures {

    /** Below the guardian, a typed singleton, or a sharded entity; not the actors by which Akka keeps these, which fail by design where a node is cut off. */
    private static final Pattern OF_THE_APPLICATION = Pattern.compile("/user(?:/.*)?|/system/singletonManager[^/]*/.+"
            + "|/system/sharding/[^/]+(?<!Coordinator)/[^/]+/(?!RememberEntitiesStore$).+");

    private final List<Class<? extends Throwable>> allowed;
    private @Nullable String first;

    ActorFailures(List<Class<? extends Throwable>> allowed) {
        this.allowed = List.copyOf(allowed);
    }

    /** @param now nanoseconds since the run began */
    void heard(long now, String node, ActorPath actor, Throwable thrown) {
        if (first != null) return;
        String path = actor.toStringWithoutAddress();
        if (!OF_THE_APPLICATION.matcher(path).matches()) return;
        if (Causes.of(thrown).stream().anyMatch(cause -> allowed.stream().anyMatch(type -> type.isInstance(cause))))
            return;
        first = "on %s at %s %s failed with %s".formatted(node, Duration.ofNanos(now), path, Causes.told(thrown));
    }

    /** Node, time, actor and exception. */
    Optional<String> first() {
        return Optional.ofNullable(first);
    }
}
