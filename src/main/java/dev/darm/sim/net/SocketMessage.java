package dev.darm.sim.net;

import akka.actor.Actor;
import akka.actor.Deploy;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.Props;
import akka.japi.Creator;

/** A message among the actors of simulated sockets. Like Akka's own, these are left alone where an application has all its messages and creators serialized as a check. */
interface SocketMessage extends NoSerializationVerificationNeeded {

    /** For such an actor. */
    static <T extends Actor> Props props(Class<T> type, Creator<T> creator) {
        return Props.create(type, creator).withDeploy(Deploy.local());
    }
}
