package dev.darm.sim;

import akka.actor.ActorPath;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.cluster.ClusterActorRefProvider;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.darm.sim.clock.MachineClock;
import dev.darm.sim.clock.MachineTime;
import dev.darm.sim.disk.ModelledDisk;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.engine.SimulationFailed;
import dev.darm.sim.net.LostMessages;
import dev.darm.sim.net.MachineProgram;
import dev.darm.sim.net.SharedDatabase;
import dev.darm.sim.net.Wiring;
import dev.darm.sim.weave.ThreadValues;
import dev.darm.world.Disk;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A machine of a {@link SimulatedCluster} and the actor system on it. */
public final class ClusterNode {

    /** Makes the behaviour of a node's guardian, at each start of the node. */
    @FunctionalInterface
    public interface Root {
        Behavior<?> of(ClusterNode node);
    }

    /** The main method of a program, {@code Shop::main}. */
    @FunctionalInterface
    public interface Main {
        void main(String[] arguments) throws Exception;
    }

    /** Makes the actor system of a node, or runs a program that does. */
    @FunctionalInterface
    interface Start {
        void on(ClusterNode node) throws Exception;
    }

    private static final String JOURNAL_SUFFIX = "darm.journal.folder-suffix";

    private final Machine machine;
    private final ModelledDisk disk;
    private final MachineTime time = new MachineTime();
    private final Wiring fabric;
    private final SharedDatabase database;
    private final Start first;
    private final UserNodeSettings settings;

    /** The names of the journals on its disk, in the order in which they were first asked for. */
    private final List<String> journals = new ArrayList<>();

    private @Nullable Consumer<String> lost;
    private @Nullable ActorFailures failures;

    ClusterNode(
            Machine machine,
            ModelledDisk disk,
            Wiring fabric,
            SharedDatabase database,
            Start first,
            UserNodeSettings settings) {
        this.machine = machine;
        this.disk = disk;
        this.fabric = fabric;
        this.database = database;
        this.first = first;
        this.settings = settings;
        machine.clock(time);
        machine.whenItEnds(() -> disk.unmount(machine.engine().now()));
    }

    public String name() {
        return machine.name();
    }

    /** Which start of the node this is, from 1; 0 before the first. */
    public int incarnation() {
        return machine.incarnation();
    }

    public boolean running() {
        return machine.alive() && machine.belonging(ActorSystem.class) != null;
    }

    boolean mayBeMember() {
        return running() && !settings.staysOutside();
    }

    /** The disk under Akka Persistence; it outlives crashes and can be made to fail. */
    public ModelledDisk disk() {
        return disk;
    }

    /** Its clocks, right at first. */
    public MachineClock clock() {
        return time.clock();
    }

    /** The actor system of the current incarnation, of several the first that is in a cluster, or else the first, for a look; what changes anything belongs into a step. */
    public ActorSystem<?> system() {
        ActorSystem<?> running = machine.alive() ? machine.belonging(ActorSystem.class) : null;
        if (running == null) throw new IllegalStateException(name() + " is down");
        return running;
    }

    Machine machine() {
        return machine;
    }

    /** From its next start {@code found} is told of each message that was lost and must not be. */
    void lost(Consumer<String> found) {
        lost = found;
    }

    void failures(ActorFailures all) {
        failures = all;
    }

    /** How many members it sees that are up; 0 while it is none itself. */
    int members() {
        Cluster cluster = running() ? machine.belonging(Cluster.class) : null;
        if (cluster == null || cluster.selfMember().status() != MemberStatus.up()) return 0;
        int up = 0;
        for (Member member : cluster.state().getMembers()) if (member.status() == MemberStatus.up()) up++;
        return up;
    }

    void start() {
        // a program that has outlived its actor system is ended first
        if (machine.alive() && !running()) {
            machine.crash();
            disk.unmount(machine.engine().now());
        }
        machine.start(() -> {
            machine.own(Wiring.class, fabric);
            machine.own(Disk.class, disk.mount());
            database.connect(machine);
            Own program = new Own();
            machine.own(MachineProgram.class, program);
            machine.ownThreads();
            new ThreadValues().run(this::main);
            program.returned();
        });
    }

    private void main() {
        try {
            first.on(this);
        } catch (Exception e) {
            // reflection wraps what unwinds the stack behind System.exit
            if (machine.isEnding()) return;
            if (e instanceof RuntimeException unchecked) throw unchecked;
            throw new SimulationFailed(name() + " does not start: " + e, e);
        }
    }

    /** The settings for the actor systems of this node, and an eye on the one that stands for it. */
    private final class Own implements MachineProgram {

        /** The ports that are taken, counted from the node's first. */
        private final BitSet ports = new BitSet();

        /** The suffixes of the journals whose systems have not ended. */
        private final Set<String> journalsInUse = new HashSet<>();

        /** The systems that are in a cluster and have not ended. */
        private final List<ExtendedActorSystem> members = new ArrayList<>();

        /** While main runs it may make another system, as programs do that join again after they were downed. */
        private boolean inMain = true;

        private boolean exitsWithItsSystem;
        private boolean hadASystem;

        @Override
        public Config settings(String system, Config given) {
            int port = ports.nextClearBit(0);
            Config own = settings.of(system, given, port);
            if (UserNodeSettings.isRemote(own)) ports.set(port);
            exitsWithItsSystem |= settings.exitsWithItsSystem(given);
            return own.withValue(
                    JOURNAL_SUFFIX, ConfigValueFactory.fromAnyRef(takeJournal(settings.journalName(system, given))));
        }

        /** The suffix of the first journal of this name that is not in use, or of a new one. */
        private String takeJournal(String name) {
            for (int at = 0; ; at++) {
                if (at == journals.size()) journals.add(name);
                String suffix = at == 0 ? "" : "-" + (at + 1);
                if (journals.get(at).equals(name) && journalsInUse.add(suffix)) return suffix;
            }
        }

        @Override
        public void started(ExtendedActorSystem classic) {
            hadASystem = true;
            boolean member = classic.provider() instanceof ClusterActorRefProvider;
            if (member) members.add(classic);
            if (machine.belonging(ActorSystem.class) == null || member && machine.belonging(Cluster.class) == null)
                standFor(classic);
            // before anybody hears of its end
            classic.registerOnTermination(() -> ended(classic));
        }

        @Override
        public void failed(ActorPath actor, Throwable cause) {
            if (failures != null) failures.heard(machine.engine().localNow(), name(), actor, cause);
        }

        private void standFor(ExtendedActorSystem classic) {
            ActorSystem<?> running = machine.own(ActorSystem.class, Adapter.toTyped(classic));
            if (members.contains(classic)) machine.own(Cluster.class, Cluster.get(classic));
            if (lost != null)
                LostMessages.watch(
                        running, name(), machine.engine(), message -> !message.startsWith("akka."), () -> false, lost);
        }

        private void ended(ExtendedActorSystem classic) {
            Config own = classic.settings().config();
            if (UserNodeSettings.isRemote(own)) ports.clear(settings.portsBefore(own));
            journalsInUse.remove(own.getString(JOURNAL_SUFFIX));
            members.remove(classic);
            ActorSystem<?> standing = machine.belonging(ActorSystem.class);
            // a process that ends counts as running until its hooks are done
            if (standing == null
                    || !standing.classicSystem().equals(classic)
                    || machine.hooks().areUnderWay()) return;
            if (exitsWithItsSystem || !inMain && members.isEmpty()) {
                classic.getWhenTerminated().whenComplete((done, failure) -> end());
                return;
            }
            machine.disown(ActorSystem.class);
            machine.disown(Cluster.class);
            if (!members.isEmpty()) standFor(members.getFirst());
        }

        private void returned() {
            inMain = false;
            if (hadASystem && !running()) end();
        }

        private void end() {
            machine.hooks().run(machine.engine(), () -> machine.end(0));
        }
    }

    /** To be called in a step of its machine. */
    void stop() {
        if (!(machine.belonging(MachineProgram.class) instanceof Own program)) return;
        program.exitsWithItsSystem = true;
        if (running()) system().terminate();
        else program.end();
    }

    void crash(long at) {
        machine.crash();
        disk.crash(at);
    }

    @Override
    public String toString() {
        return name();
    }
}
