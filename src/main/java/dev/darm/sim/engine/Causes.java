package dev.darm.sim.engine;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The chain of causes of an exception, whose outer ones often say nothing but that something was thrown. */
public final class Causes {

    /** A chain may be a ring. */
    private static final int MOST = 20;

    private Causes() {}

    /** {@code thrown} and its causes, the outermost first. */
    public static List<Throwable> of(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MOST)
                .toList();
    }

    /** {@code thrown} in words, with its innermost cause unless it names that itself. */
    public static String told(Throwable thrown) {
        String outer = thrown.toString();
        String inner = of(thrown).getLast().toString();
        return outer.contains(inner) ? outer : outer + ", caused by " + inner;
    }
}
