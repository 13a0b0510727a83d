package dev.darm.node;

import akka.actor.Address;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.MemberDowned;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.MemberExited;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import akka.remote.DefaultFailureDetectorRegistry;
import akka.remote.FailureDetector;
import java.util.Optional;
import scala.jdk.javaapi.OptionConverters;

/**
 * Ends the patience of the {@link PatientFailureDetector} with a member that was downed or has left. Akka removes such a member only once
 * a detector misses it, and admits no new process at its address before: whoever waited for it as for a slow one would keep that out.
 */
final class DownWatch {

    private DownWatch() {}

    static Behavior<MemberEvent> create() {
        return Behaviors.setup(context -> {
            Cluster.get(context.getSystem())
                    .subscriptions()
                    .tell(new Subscribe<>(context.getSelf(), MemberEvent.class));
            akka.cluster.Cluster cluster = akka.cluster.Cluster.get(context.getSystem());
            return Behaviors.receiveMessage(event -> {
                if ((event instanceof MemberDowned || event instanceof MemberExited)
                        && detectorOf(cluster, event.member().address()).orElse(null)
                                instanceof PatientFailureDetector detector) detector.expectSilence();
                return Behaviors.same();
            });
        });
    }

    /** Empty where this node does not watch that member. */
    private static Optional<FailureDetector> detectorOf(akka.cluster.Cluster cluster, Address member) {
        return cluster.failureDetector() instanceof DefaultFailureDetectorRegistry<Address> detectors
                ? OptionConverters.toJava(detectors.failureDetector(member))
                : Optional.empty();
    }
}
