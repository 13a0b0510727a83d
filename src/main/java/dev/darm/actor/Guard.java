package dev.darm.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.codec.Sized;
import dev.darm.codec.Unreadable;
import dev.darm.codec.WireMessage;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The doorkeeper of an actor that other nodes speak to: it opens each {@link Letter}, and drops a message in the name of a
 * node that did not send it. So a member of the cluster can speak for itself only, in every protocol. It also drops the letters of a node
 * beyond the {@link MessageQuota}, and counts those that are {@link Unreadable}.
 *
 * <p>A message that names no speaker (see {@link WireMessage#speaker}) is let in: its content is signed, or is a question.
 */
public final class Guard<C> extends BehaviorInterceptor<Object, C> {

    /** Names that were never met share one account, for anybody can make up more. */
    private static final String STRANGERS = "";

    private final Class<C> commands;
    private final Introductions introductions;
    private final MessageQuota.Accounts accounts;
    private final @Nullable BiFunction<String, String, C> complaint;

    /** By node, the letters that could not be read; unless the actor counts them itself. */
    private final Map<String, Long> unreadable = new TreeMap<>();

    private Guard(Class<C> commands, Introductions introductions, @Nullable BiFunction<String, String, C> complaint) {
        super(Object.class);
        this.commands = commands;
        this.complaint = complaint;
        this.introductions = introductions;
        this.accounts = introductions.quota().new Accounts();
    }

    /** The actor {@code behavior} behind its guard. */
    public static <C> Behavior<C> before(Class<C> commands, Behavior<C> behavior) {
        return before(commands, null, behavior);
    }

    /** The same for an actor that counts what it refuses: of an {@link Unreadable} letter it gets the {@code complaint} of the sender's name and the reason. */
    public static <C> Behavior<C> before(
            Class<C> commands, @Nullable BiFunction<String, String, C> complaint, Behavior<C> behavior) {
        return Behaviors.setup(context -> Introductions.of(context.getSystem())
                .map(known -> Behaviors.intercept(() -> new Guard<>(commands, known, complaint), behavior)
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
        boolean own = speaker.equals(from) && (commands.isInstance(said) || said instanceof Unreadable);
        if (!own || !introductions.admits(from, Optional.of(letter.pass()))) return dropped(context, speaker, said);
        // only now, so that nobody uses up the quota of another
        long refused = bytes == 0 ? 0 : accounts.book(account(from), said.count(), bytes, introductions.nanoTime());
        if (refused == 0 && said instanceof Unreadable(String why)) return unread(context, account(from), why, actor);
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

    private String account(String name) {
        return introductions.isMet(name) ? name : STRANGERS;
    }

    private Behavior<C> unread(TypedActorContext<Object> context, String account, String why, ReceiveTarget<C> actor) {
        String from = account.equals(STRANGERS) ? "an unknown node" : account;
        if (complaint != null) return actor.apply(context, complaint.apply(from, why));
        long times = unreadable.merge(from, 1L, Long::sum);
        if (Long.bitCount(times) == 1)
            context.asJava()
                    .getLog()
                    .warn(
                            "{} messages of {} to {} could not be read and were dropped; the last is {}",
                            times,
                            from,
                            context.asJava().getSelf().path().name(),
                            why);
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
