package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.gateway.port.Isolation;
import dev.darm.ledger.LedgerStatus;
import dev.darm.ledger.Validator;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.memory.shortterm.StmShards;
import java.time.Duration;

/**
 * Tells short-term memory whether this node can reach a quorum of validators, because lifetimes there run only while it
 * can: a day-long partition must not expire what waits for agreement. The gateway hears it too, for a note in its answers.
 */
final class QuorumWatch {

    /** The ledger tells of each change by itself; this is for a shard that has started anew and forgotten it. */
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private QuorumWatch() {}

    sealed interface Command {}

    private record Look() implements Command {}

    private record Seen(LedgerStatus status) implements Command {}

    static Behavior<Command> create(ActorRef<Validator.Command> ledger, StmShards shortTerm, Isolation isolation) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Look(), INTERVAL);
            ActorRef<LedgerStatus> seen = context.messageAdapter(LedgerStatus.class, Seen::new);
            ledger.tell(new Validator.WatchReach(seen));
            return Behaviors.receive(Command.class)
                    .onMessage(Look.class, look -> {
                        ledger.tell(new Validator.GetStatus(seen));
                        return Behaviors.same();
                    })
                    .onMessage(Seen.class, status -> {
                        shortTerm.tellAll(
                                new StmShard.QuorumReachable(status.status().hasQuorumInReach()));
                        isolation.hear(status.status());
                        return Behaviors.same();
                    })
                    .build();
        }));
    }
}
