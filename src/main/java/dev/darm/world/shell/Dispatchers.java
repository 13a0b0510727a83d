package dev.darm.world.shell;

import akka.actor.typed.DispatcherSelector;

/** The dispatchers that keep learning out of the way of questions ({@code docs/decisions/0059-questions-go-first.md}). In the simulator they are the machine's, like all others. */
public final class Dispatchers {

    /** For actors whose work grows with what is fed, and for which no question waits. */
    public static final DispatcherSelector STUDY = DispatcherSelector.fromConfig("darm.memory.study-dispatcher");

    /** The id of that for streams that cut fed documents into passages, which takes seconds for a long one. */
    public static final String INTAKE = "darm.memory.intake-dispatcher";

    private Dispatchers() {}
}
