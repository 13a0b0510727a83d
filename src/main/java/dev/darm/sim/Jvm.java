package dev.darm.sim;

import dev.darm.sim.weave.SimulationAgent;
import java.util.List;

/** The check that this JVM can run simulations that repeat. */
public final class Jvm {

    private Jvm() {}

    /** @throws IllegalStateException naming the options that the JVM lacks, and where Maven and Gradle take them */
    public static void require() {
        List<String> missing = SimulationAgent.missing();
        if (missing.isEmpty()) return;
        throw new IllegalStateException("""
                This JVM cannot simulate: it was started without %s.
                For Maven, let maven-dependency-plugin's goal 'properties' run and give maven-surefire-plugin the line
                  <argLine>-javaagent:${dev.darm:darm-sim:jar} -XX:+UnlockExperimentalVMOptions -XX:hashCode=2 -Duser.timezone=UTC</argLine>
                with dev.darm:darm-sim:%s among the dependencies (scope test). For Pekko that is darm-sim-pekko; with all of DARM, the agent is
                dev.darm:darm:jar:agent. In Gradle or an IDE, give the tests' JVM the same options and the path of that jar.
                `./darm sim tests` writes a project that has them.""".formatted(String.join(" and ", missing), version()));
    }

    private static String version() {
        String version = Jvm.class.getPackage().getImplementationVersion();
        return version == null ? "<version>" : version;
    }
}
