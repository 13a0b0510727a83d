package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_Throwable;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The few methods of Akka, Scala and other libraries that tell the simulator when they begin, or let it replace what they return. */
final class Hooks {

    static final ClassDesc SEAM = ClassDesc.of("dev.darm.sim.weave.Seam");
    static final ClassDesc LEAKS = ClassDesc.of("dev.darm.sim.weave.Leaks");
    static final ClassDesc SWAP = ClassDesc.of("dev.darm.sim.net.Swap");

    /** Only hooked, so that each line knows where in the run it is logged. */
    static final String LOGGER = "ch/qos/logback/classic/Logger";

    enum Hook {
        AWAITING,
        DELIVERING,
        SIGNALLING,
        RESTARTING,
        FAILING,
        SUPERVISING,
        LOGGING,
        /** Returns the transport between nodes. */
        TRANSPORT,
        /** Makes an actor system, of which the name and the settings are the first arguments. */
        NEW_SYSTEM,
        /** Returns an actor system that has started. */
        SYSTEM_STARTED,
        /** Returns the system properties as settings, out of a copy that it keeps. */
        PROPERTIES,
        /** Returns the name by which a database is found. */
        DATABASE,
        /** Reads a line from a reader that all machines share. */
        CONSOLE,
        /** Hands an actor its messages, and after each its system messages; the first argument is how many may still follow. */
        MAILBOX,
        /** Opens a database that is a real file. */
        SQLITE;

        void atStart(CodeBuilder code) {
            switch (this) {
                case AWAITING -> tell(code, "awaiting", 1);
                case DELIVERING -> tell(code, "delivering", 0);
                case SIGNALLING -> tell(code, "signalling", 0);
                case RESTARTING -> tell(code, "restarting", 0);
                case FAILING -> thrown(code, "failing");
                case SUPERVISING -> thrown(code, "supervising");
                case LOGGING -> tell(code, "logging", 0);
                case CONSOLE -> code.invokestatic(SEAM, "readsConsole", MTD_void);
                case SQLITE ->
                    code.ldc(
                                    "a database of SQLite, a real file that all nodes and runs would share (H2 in memory is simulated)")
                            .invokestatic(LEAKS, "refuse", MethodTypeDesc.of(CD_void, CD_String));
                case PROPERTIES -> code.invokestatic(SWAP, "properties", MTD_void);
                case NEW_SYSTEM -> {
                    ClassDesc config = ClassDesc.of("com.typesafe.config.Config");
                    code.aload(1)
                            .aload(2)
                            .invokestatic(SWAP, "settings", MethodTypeDesc.of(config, CD_String, config))
                            .astore(2);
                }
                default -> {}
            }
        }

        /** With what is returned on the stack. */
        void beforeReturn(CodeBuilder code) {
            switch (this) {
                case SYSTEM_STARTED -> code.dup().invokestatic(SWAP, "started", MethodTypeDesc.of(CD_void, CD_Object));
                case DATABASE ->
                    code.invokestatic(
                            ClassDesc.of("dev.darm.sim.weave.Databases"),
                            "name",
                            MethodTypeDesc.of(CD_String, CD_String));
                case TRANSPORT -> {
                    ClassDesc transport = ClassDesc.of("akka.remote.RemoteTransport");
                    code.invokestatic(SWAP, "transport", MethodTypeDesc.of(transport, transport));
                }
                default -> {}
            }
        }

        /** Hands on the object and its first two arguments, of which the second is an exception. */
        private static void thrown(CodeBuilder code, String method) {
            code.aload(0)
                    .aload(1)
                    .aload(2)
                    .invokestatic(SWAP, method, MethodTypeDesc.of(CD_void, CD_Object, CD_Object, CD_Throwable));
        }

        /** Calls {@link Seam} with the slot {@code first} and the next. */
        private static void tell(CodeBuilder code, String method, int first) {
            code.aload(first)
                    .aload(first + 1)
                    .invokestatic(SEAM, method, MethodTypeDesc.of(CD_void, CD_Object, CD_Object));
        }
    }

    /** By the internal name of the class, and the name of the method. */
    private static final Map<String, Map<String, Hook>> HOOKED = Map.ofEntries(
            Map.entry("scala/concurrent/Await$", Map.of("result", Hook.AWAITING, "ready", Hook.AWAITING)),
            Map.entry(
                    "akka/actor/ActorCell",
                    Map.of(
                            "invoke",
                            Hook.DELIVERING,
                            "systemInvoke",
                            Hook.SIGNALLING,
                            "faultRecreate",
                            Hook.RESTARTING,
                            "handleInvokeFailure",
                            Hook.FAILING)),
            Map.entry("akka/actor/typed/internal/AbstractSupervisor", Map.of("log", Hook.SUPERVISING)),
            Map.entry("akka/actor/typed/internal/ActorMdc$", Map.of("setMdc", Hook.LOGGING)),
            Map.entry(LOGGER, Map.of("callAppenders", Hook.LOGGING)),
            Map.entry("akka/event/slf4j/Slf4jLogger", Map.of("withMdc", Hook.LOGGING)),
            Map.entry("akka/remote/RemoteActorRefProvider$Internals", Map.of("transport", Hook.TRANSPORT)),
            Map.entry("akka/actor/ActorSystemImpl", Map.of("<init>", Hook.NEW_SYSTEM, "start", Hook.SYSTEM_STARTED)),
            Map.entry("com/typesafe/config/impl/ConfigImpl", Map.of("systemPropertiesAsConfigObject", Hook.PROPERTIES)),
            Map.entry("scala/io/StdIn", Map.of("readLine", Hook.CONSOLE)),
            Map.entry("org/h2/engine/ConnectionInfo", Map.of("getName", Hook.DATABASE)),
            Map.entry("akka/dispatch/Mailbox", Map.of("processMailbox", Hook.MAILBOX)),
            Map.entry("org/sqlite/JDBC", Map.of("createConnection", Hook.SQLITE)));

    private Hooks() {}

    static boolean any(String type) {
        return HOOKED.containsKey(type);
    }

    static @Nullable Hook of(String type, String method) {
        return HOOKED.getOrDefault(type, Map.of()).get(method);
    }

    /**
     * Leaves the system messages that follow the last message of a step to a step of their own, as if the thread had lost its core there. So an actor that stops itself
     * does not always end its children before they could do anything.
     */
    static void unlessTheStepEnds(CodeBuilder code, InvokeInstruction call) {
        Label now = code.newLabel();
        Label end = code.newLabel();
        code.iload(1).iconst_1().if_icmpgt(now);
        code.invokestatic(SEAM, "simulated", MethodTypeDesc.of(CD_boolean)).ifeq(now);
        code.pop().goto_(end).labelBinding(now).with(call).labelBinding(end);
    }
}
