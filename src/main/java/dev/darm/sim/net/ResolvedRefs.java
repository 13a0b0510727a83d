package dev.darm.sim.net;

import akka.actor.ActorSystem;
import akka.remote.serialization.ActorRefResolveThreadLocalCache;
import java.lang.reflect.Field;

/**
 * Akka's cache of the references that it has read from text. It keeps one for each thread, and counts on threads to end with their system. Those of a run go
 * on, and would hold every system that ever ran in it.
 */
final class ResolvedRefs {

    private ResolvedRefs() {}

    /** Gives {@code system} one cache for all threads, of which a run lets one work at a time. */
    static void keepIn(ActorSystem system) {
        Object extension = ActorRefResolveThreadLocalCache.get(system);
        try {
            Field field = extension.getClass().getDeclaredField("current");
            field.setAccessible(true);
            ThreadLocal<?> byThread = (ThreadLocal<?>) field.get(extension);
            field.set(extension, new ThreadLocal<Object>() {
                private final Object cache = byThread.get();

                @Override
                public Object get() {
                    return cache;
                }
            });
            byThread.remove();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "this version of Akka keeps its cache of references otherwise than the simulator knows", e);
        }
    }
}
