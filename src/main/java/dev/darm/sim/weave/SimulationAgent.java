package dev.darm.sim.weave;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The agent: {@code java -javaagent:darm-agent.jar}.
 *
 * <p>With {@code -javaagent:darm-agent.jar=also=<class>} a transformer of the class path, with a constructor that takes
 * nothing, weaves after the agent's own: that is how tests plant bugs in DARM's code, which has no places for them.
 */
public final class SimulationAgent {

    private static final String ALSO = "also=";

    /** The system property of a JVM that only records an AOT cache, which takes no changed class of the JDK. Its run cannot be repeated. */
    private static final String REHEARSAL = "darm.sim.rehearsal";

    /**
     * The system properties that keep libraries from starting a thread in the first run of a JVM only. JDBC loads all drivers, so that of MySQL does it for
     * a program that opens H2.
     */
    private static final List<String> NO_THREADS =
            List.of("com.mysql.cj.disableAbandonedConnectionCleanup", "spring.backgroundpreinitializer.ignore");

    private static volatile boolean loaded;

    private SimulationAgent() {}

    /** Called by the JVM before {@code main}. */
    public static void premain(@Nullable String arguments, Instrumentation instrumentation)
            throws ReflectiveOperationException {
        Optional<ClassFileTransformer> also = also(arguments == null ? "" : arguments);
        JdkInternals.install(instrumentation);
        weave(instrumentation, null);
        also.ifPresent(instrumentation::addTransformer);
        loaded = true;
    }

    /** Called by the JVM before {@code main} of a {@link WovenJar}. */
    public static void agentmain(@Nullable String none, Instrumentation instrumentation)
            throws ReflectiveOperationException, IOException {
        Path jar = Path.of(System.getProperty("java.class.path"));
        if (!WovenJar.fits(jar)) {
            System.err.println("darm: the program was built anew since " + jar + " was made; give the command again");
            System.exit(70);
        }
        JdkInternals.install(instrumentation);
        if (!Boolean.getBoolean(REHEARSAL))
            weave(instrumentation, jar.getFileName().toString());
        loaded = true;
    }

    private static void weave(Instrumentation instrumentation, @Nullable String wovenJar) {
        for (String name : NO_THREADS) System.getProperties().putIfAbsent(name, "true");
        JdkClasses.install(instrumentation);
        JdkCalls.install(instrumentation);
        System.setIn(new ConsoleInput(System.in));
        instrumentation.addTransformer(new Weaver(wovenJar));
    }

    private static Optional<ClassFileTransformer> also(String arguments) throws ReflectiveOperationException {
        if (arguments.isEmpty()) return Optional.empty();
        if (!arguments.startsWith(ALSO))
            throw new IllegalArgumentException(
                    "argument of the agent: expected " + ALSO + "<class>, found " + arguments);
        Class<?> type = ClassLoader.getSystemClassLoader().loadClass(arguments.substring(ALSO.length()));
        return Optional.of(
                type.asSubclass(ClassFileTransformer.class).getConstructor().newInstance());
    }

    /** The JVM options that this JVM lacks for a run that can be repeated; empty when it lacks none. */
    public static List<String> missing() {
        ArrayList<String> missing = new ArrayList<>();
        if (!loaded) missing.add("-javaagent:<the simulator's jar>");
        if (System.identityHashCode(new Object()) != 1) missing.add("-XX:+UnlockExperimentalVMOptions -XX:hashCode=2");
        return missing;
    }
}
