package dev.darm.sim.weave;

import dev.darm.world.Effort;
import java.net.InetAddress;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A simulated world's clock, chance and threads for the code that runs in it, in place of the JDK's. */
public interface Surroundings {

    /** The monotonic clock of the machine that runs the current step, in nanoseconds. */
    long nanoTime();

    /** The wall clock of the machine that runs the current step: nanoseconds since 1970 UTC. */
    long wallNanos();

    /** The same for the JDK and for logs. It does not count as a look of the program, of which many let time go on. */
    long glance();

    /** The next seed of the machine that runs the current step. */
    long nextSeed();

    /**
     * Lets other steps run until {@code done} holds or {@code timeoutNanos} of virtual time have passed.
     *
     * @return whether {@code done} holds
     */
    boolean await(BooleanSupplier done, long timeoutNanos);

    /** A condition that lets go of all who wait for it, as a future or a latch does. */
    interface Together extends BooleanSupplier {}

    /** The same for such a condition: the seed decides who goes on first. */
    default boolean awaitTogether(Together done, long timeoutNanos) {
        return await(done, timeoutNanos);
    }

    /**
     * The same for a caller that holds {@code monitor}, which others may take meanwhile.
     */
    boolean awaitIn(Object monitor, BooleanSupplier done, long timeoutNanos);

    /** Returns when no step that waits holds {@code monitor}, so that the caller can enter it. */
    void awaitFree(Object monitor);

    /** Runs what it is given as work of the machine that runs the current step. */
    Executor executor();

    /** Does {@code work} as a step of the same machine after {@code nanos} of virtual time, if it has not crashed by then. */
    void later(long nanos, Runnable work);

    /** The host name of the machine that runs the current step. */
    String host();

    /** The address of the machine that {@code host} names, by its name or its address, or null. */
    @Nullable
    InetAddress address(String host);

    /** How many cores the machine that runs the current step has. */
    int cores();

    /** The current step declares {@code amount} of work, which occupies a core of its machine. */
    void spend(Effort effort, long amount);

    /** {@code what} would have left the world; fails the run with the stack of the caller. */
    RuntimeException leak(String what);

    /** The threads that the process of the current step has done before it ends by itself. */
    ShutdownHooks hooks();

    /** Ends the process of the machine that runs the current step at once; does not return. */
    void exit(int status);

    /** An actor is about to be given a message: the {@code akka.actor.ActorCell} and its {@code Envelope}. */
    void delivering(Object cell, Object envelope);

    /** An actor is about to be given system messages, the head of a list: its cell and {@code SystemMessage}. */
    void signalling(Object cell, Object message);

    /** An actor's failure makes it start anew: its cell and the cause. */
    void restarting(Object cell, Throwable cause);
}
