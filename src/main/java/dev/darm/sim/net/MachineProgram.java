package dev.darm.sim.net;

import akka.actor.ActorPath;
import akka.actor.ExtendedActorSystem;
import com.typesafe.config.Config;

/** The program on a machine, of which the agent tells whatever actor system it makes, by whichever way. */
public interface MachineProgram {

    /** The settings that the actor system {@code system} gets in place of those that it was given. */
    Config settings(String system, Config given);

    /** Hears of an actor system that has just started; called in the step that started it. */
    void started(ExtendedActorSystem system);

    /** One of its actors has thrown {@code cause}, and is stopped for that or left to its parent. */
    default void failed(ActorPath actor, Throwable cause) {}
}
