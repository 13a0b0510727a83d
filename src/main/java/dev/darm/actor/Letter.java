package dev.darm.actor;

import akka.actor.WrappedMessage;
import dev.darm.codec.Hash;
import dev.darm.codec.Sized;
import dev.darm.codec.WireMessage;

/**
 * A message to an actor of another node, with the proof of who says it.
 *
 * @param from the name of the node that says it
 * @param pass that the hearing node gave to that one, see {@link Introductions}
 */
public record Letter(String from, Hash pass, WireMessage message) implements Sized.Wanted, WrappedMessage {}
