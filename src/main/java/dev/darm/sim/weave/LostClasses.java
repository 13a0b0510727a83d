package dev.darm.sim.weave;

import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The classes whose static initialiser was refused something. The JVM never runs it again, and tells later runs only that it cannot initialise the class. They are
 * given the refusal of the first instead, also where the program catches that error.
 */
final class LostClasses {

    /** How the JVM's message begins; the name of the class follows. */
    private static final String LOST = "Could not initialize class ";

    private static final Map<Class<?>, String> REFUSALS = new WeakHashMap<>();

    private static boolean watches;

    private LostClasses() {}

    /** As {@link Surroundings#leak}, and keeps {@code what} for all classes that the calling thread is initialising. */
    static synchronized RuntimeException leak(Surroundings here, String what) {
        List<Class<?>> lost = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getMethodName().equals(ProcessBound.INITIALISER))
                        .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .toList());
        for (Class<?> type : lost) REFUSALS.put(type, what);
        if (!lost.isEmpty() && !watches) {
            watches = true;
            JdkCalls.changeNow(NoClassDefFoundError.class);
        }
        return here.leak(what);
    }

    /** Called where a {@code NoClassDefFoundError} is made. */
    static synchronized void missed(@Nullable String message) {
        if (message == null || !message.startsWith(LOST)) return;
        if (refusal(message.substring(LOST.length())) instanceof String what) leak(WorldThread.world(), what);
    }

    /** A class is lost too with one that it extends, though its own initialiser never began. */
    private static @Nullable String refusal(String name) {
        String inherited = null;
        for (Map.Entry<Class<?>, String> lost : REFUSALS.entrySet()) {
            if (lost.getKey().getName().equals(name)) return lost.getValue();
            if (isHeir(name, lost.getKey())) inherited = lost.getValue();
        }
        return inherited;
    }

    private static boolean isHeir(String name, Class<?> of) {
        try {
            return of.isAssignableFrom(Class.forName(name, false, of.getClassLoader()));
        } catch (ClassNotFoundException e) {
            // it is of another loader
            return false;
        }
    }
}
