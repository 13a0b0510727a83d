package dev.darm.sim.like;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An actor whose messages a program waits for. Akka's own probes are not used, for their time-outs are short. */
final class Probe {

    private record Letter(Object message, ActorRef sender) {}

    private record Watch(ActorRef whom) {}

    private final BlockingQueue<Letter> letters = new LinkedBlockingQueue<>();
    private final ActorRef ref;
    private ActorRef lastSender;

    Probe(ActorSystem system) {
        ref = system.actorOf(Reaction.props((context, message) -> {
            if (message instanceof Watch(ActorRef whom)) context.watch(whom);
            else letters.add(new Letter(message, context.sender()));
        }));
        lastSender = system.deadLetters();
    }

    ActorRef ref() {
        return ref;
    }

    /** The sender of the message that was taken last. */
    ActorRef lastSender() {
        return lastSender;
    }

    Probe send(ActorRef recipient, Object... messages) {
        for (Object message : messages) recipient.tell(message, ref);
        return this;
    }

    Probe watch(ActorRef whom) {
        return send(ref, new Watch(whom));
    }

    Object next() throws InterruptedException, TimeoutException {
        Letter letter = letters.poll(Node.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (letter == null) throw new TimeoutException("no message within " + Node.PATIENCE);
        lastSender = letter.sender();
        return letter.message();
    }

    <T> T next(Class<T> type) throws InterruptedException, TimeoutException {
        return type.cast(next());
    }

    List<Object> next(int count) throws InterruptedException, TimeoutException {
        List<Object> messages = new ArrayList<>();
        while (messages.size() < count) messages.add(next());
        return messages;
    }

    /** The messages that come before {@code last}. */
    List<Object> before(Object last) throws InterruptedException, TimeoutException {
        List<Object> messages = new ArrayList<>();
        for (Object message = next(); !message.equals(last); message = next()) messages.add(message);
        return messages;
    }
}
