package dev.darm.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.codec.Sized;
import dev.darm.codec.WireMessage;
import java.util.Optional;

/**
 * The doorkeeper of an actor that other nodes speak to: it opens each {@link Letter}, and drops a message in the name of a
 * node that did not send it. So a member of the cluster can speak for itself only, in every protocol. It also drops the letters of a node
 * beyond the {@link MessageQuota}.
 *
 * <p>A message that names no speaker (see {@link WireMessage#speaker}) is let in: its content is signed, or is a question.
 */
public final class Guard<C> extends BehaviorInterceptor<Object, C> {

    /** Names that were never met share one account, for anybody can make up more. */
    private static final String STRANGERS = "";

    private final Class<C> commands;
    private final Introductions introductions;
    private final MessageQuota.Accounts accounts;

    private Guard(Class<C> commands, Introductions introductions) {
        super(Object.class);
        this.commands = commands;
        this.introductions = introductions;
        this.accounts = introductions.quota().new Accounts();
    }

    /** The actor {@code behavior} behind its guard. */
    public static <C> Behavior<C> before(Class<C> commands, Behavior<C> behavior) {
        return Behaviors.setup(context -> Introductions.of(context.getSystem())
                .map(known -> Behaviors.intercept(() -> new Guard<>(commands, known), behavior)
                        .<C>narrow())
                .orElse(behavior));
    }

    @Override
    @SuppressWarnings("unchecked") // what is no command is for Akka's part of the behaviour, which takes anything
    public Behavior<C> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<C> actor) {
        if (message instanceof Sized(Letter letter, int bytes)) return open(context, letter, bytes, actor);
        if (message instanceof Letter local) return open(context, local, 0, actor);
        if (message instanceof WireMessage said && !commands.isInstance(said)) return Behaviors.unhandled();
        if (message instanceof WireMessage said
                && !said.speaker().isEmpty()
                && !introductions.admits(said.speaker(), Optional.empty()))
            return dropped(context, said.speaker(), said);
        return actor.apply(context, (C) message);
    }

    /** @param bytes on the wire; 0 for a letter of this node, which has no quota */
    private Behavior<C> open(TypedActorContext<Object> context, Letter letter, int bytes, ReceiveTarget<C> actor) {
        WireMessage said = letter.message();
        String from = letter.from();
        String speaker = said.speaker().isEmpty() ? from : said.speaker();
        boolean own = speaker.equals(from) && commands.isInstance(said);
        if (!own || !introductions.admits(from, Optional.of(letter.pass()))) return dropped(context, speaker, said);
        // only now, so that nobody uses up the quota of another
        long refused = bytes == 0
                ? 0
                : accounts.book(
                        introductions.isMet(from) ? from : STRANGERS, said.count(), bytes, introductions.nanoTime());
        if (refused == 0) return actor.apply(context, commands.cast(said));
        introductions.countOverQuota();
        if (Long.bitCount(refused) == 1)
            context.asJava()
                    .getLog()
                    .warn(
                            "{} messages of {} to {} were dropped, for it sends more than {} messages or {} bytes a second; the last is a {}."
                                    + " If that is meant, raise darm.node.quota",
                            refused,
                            from,
                            context.asJava().getSelf().path().name(),
                            introductions.quota().messages(),
                            introductions.quota().bytes(),
                            said.getClass().getSimpleName());
        return Behaviors.same();
    }

    /** Says so the first time, and then ever more rarely. */
    private Behavior<C> dropped(TypedActorContext<Object> context, String name, WireMessage said) {
        long times = introductions.forged(name);
        if (Long.bitCount(times) <= 1)
            context.asJava()
                    .getLog()
                    .warn(
                            "{} messages in the name of {} came without its pass and were dropped; the last is a {}."
                                    + " It has just started anew, or another member uses its name",
                            Math.max(1, times),
                            name,
                            said.getClass().getSimpleName());
        return Behaviors.same();
    }
}
