package dev.darm.sim.weave;

import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/**
 * In place of {@code ManagementFactory}: each process of a world has a server of MBeans to itself, which begins empty. So two nodes can register the same
 * name, nothing is left for the next run, and the beans of the real JVM tell nothing.
 */
public final class ManagedBeans {

    private static final Map<Object, MBeanServer> OF_PROCESSES = Collections.synchronizedMap(new WeakHashMap<>());

    /** Made when it is first wanted. */
    private static final class Shared {
        /** It asks for the process at each call, for a static field may keep it. */
        static final MBeanServer OF_WORLDS = (MBeanServer) Proxy.newProxyInstance(
                ManagedBeans.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class},
                (proxy, method, arguments) ->
                        method.getName().equals("equals") ? proxy == arguments[0] : call(method, arguments));
    }

    private ManagedBeans() {}

    public static MBeanServer getPlatformMBeanServer() {
        return WorldThread.here() == null ? ManagementFactory.getPlatformMBeanServer() : Shared.OF_WORLDS;
    }

    static void reset() {
        OF_PROCESSES.clear();
    }

    private static @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
        MBeanServer server = WorldThread.here() == null
                ? ManagementFactory.getPlatformMBeanServer()
                : OF_PROCESSES.computeIfAbsent(Statics.current(), _ -> MBeanServerFactory.newMBeanServer());
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
