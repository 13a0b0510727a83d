package dev.darm.sim.like;

import akka.actor.AbstractActor;
import akka.actor.ActorContext;
import akka.actor.Props;
import java.util.function.Supplier;

/** All that a small classic actor does. */
interface Reaction {

    Reaction ECHO = Reaction::reply;

    void to(ActorContext context, Object message) throws Exception;

    static void reply(ActorContext context, Object message) {
        context.sender().tell(message, context.self());
    }

    static Props props(Reaction reaction) {
        return fresh(() -> reaction);
    }

    /** For an actor with state, which each of its incarnations begins anew. */
    static Props fresh(Supplier<Reaction> reactions) {
        return Props.create(Reacting.class, () -> new Reacting(reactions.get()));
    }

    final class Reacting extends AbstractActor {

        private final Reaction reaction;

        Reacting(Reaction reaction) {
            this.reaction = reaction;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(message -> reaction.to(getContext(), message))
                    .build();
        }
    }
}
