package dev.darm.sim.net;

import akka.actor.ActorCell;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.internal.StopSupervisor;
import akka.remote.RemoteTransport;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.weave.OwnProperties;
import dev.darm.sim.weave.WorldThread;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The place where the agent has Akka ask for its settings, its transport and the managers of its sockets: in a world it gets the simulated ones.
 */
public final class Swap {

    /** The transports of a machine's actor systems, of which it mostly has one. */
    private record Transports(List<SimTransport> all) {}

    private static final Map<RemoteTransport, WeakReference<SimTransport>> STAND_INS = new WeakHashMap<>();

    private Swap() {}

    /** In place of what {@code RemoteActorRefProvider} built, which opens no socket before it is started. */
    public static RemoteTransport transport(RemoteTransport built) {
        Machine machine = machine();
        if (machine == null) return stoodFor(built);
        Transports own = machine.belonging(Transports.class);
        if (own == null) own = machine.own(Transports.class, new Transports(new ArrayList<>(1)));
        for (SimTransport known : own.all()) if (known.provider() == built.provider()) return known;
        Wiring fabric = machine.belonging(Wiring.class);
        if (fabric == null) throw machine.engine().leak("remoting of a machine that is connected to nothing");
        SimTransport simulated = new SimTransport(fabric, machine, built.system(), built.provider());
        own.all().add(simulated);
        synchronized (STAND_INS) {
            STAND_INS.put(built, new WeakReference<>(simulated));
        }
        return simulated;
    }

    /** The transport that a system of a world has, for a test that looks at the system from outside; {@code built} for any other. */
    private static RemoteTransport stoodFor(RemoteTransport built) {
        synchronized (STAND_INS) {
            WeakReference<SimTransport> simulated = STAND_INS.get(built);
            SimTransport known = simulated == null ? null : simulated.get();
            return known == null ? built : known;
        }
    }

    /** The class of the actor that manages sockets, in place of Akka's own, {@code built}. */
    public static Class<?> manager(Class<?> built) {
        if (machine() == null) return built;
        return built.getSimpleName().startsWith("Tcp") ? SimTcp.class : SimUdp.class;
    }

    /** The settings of an actor system that is being made, in place of {@code given}. */
    public static Config settings(String system, Config given) {
        if (machine() == null) return given;
        MachineProgram program = program();
        return inOneOrder(program == null ? given : program.settings(system, given));
    }

    /** Libraries add their extensions to these lists in the order of the class path, which is another in an IDE, under Maven and in one jar. */
    private static Config inOneOrder(Config settings) {
        Config sorted = settings;
        for (String list : List.of("akka.library-extensions", "akka.actor.typed.library-extensions"))
            if (settings.hasPath(list))
                sorted = sorted.withValue(
                        list, ConfigValueFactory.fromIterable(new TreeSet<>(settings.getStringList(list))));
        return sorted;
    }

    /** Before the library of settings hands out its copy of the system properties, which may be those of another process. */
    public static void properties() {
        if (OwnProperties.takeChange()) ConfigFactory.invalidateCaches();
    }

    /** At the end of the start of an actor system. */
    public static void started(Object system) {
        MachineProgram program = program();
        if (program != null) program.started((ExtendedActorSystem) system);
    }

    /** At the start of {@code ActorCell.handleInvokeFailure}, which tells the parent. */
    public static void failing(Object cell, Object children, Throwable cause) {
        MachineProgram program = program();
        if (program != null) program.failed(((ActorCell) cell).self().path(), cause);
    }

    /** Before a typed supervisor logs a failure. One that stops its actor tells no parent where that is a classic actor, as a shard is. */
    public static void supervising(Object supervisor, Object context, Throwable cause) {
        MachineProgram program = program();
        if (program != null && supervisor instanceof StopSupervisor<?, ?>)
            program.failed(((TypedActorContext<?>) context).asJava().getSelf().path(), cause);
    }

    private static @Nullable MachineProgram program() {
        Machine machine = machine();
        return machine == null ? null : machine.belonging(MachineProgram.class);
    }

    static @Nullable Machine machine() {
        return WorldThread.here() instanceof Engine engine ? engine.currentMachine() : null;
    }
}
