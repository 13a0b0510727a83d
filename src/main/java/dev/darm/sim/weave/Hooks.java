package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The few methods of Akka, Scala and other libraries that tell the simulator when they begin, or let it replace what they return. */
final class Hooks {

    static final ClassDesc SEAM = ClassDesc.of("dev.darm.sim.weave.Seam");
    static final ClassDesc SWAP = ClassDesc.of("dev.darm.sim.net.Swap");

    /** Only hooked, so that each line knows where in the run it is logged. */
    static final String LOGGER = "ch/qos/logback/classic/Logger";

    enum Hook {
        AWAITING,
        DELIVERING,
        SIGNALLING,
        RESTARTING,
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
        CONSOLE;

        void atStart(CodeBuilder code) {
            switch (this) {
                case AWAITING -> tell(code, "awaiting", 1);
                case DELIVERING -> tell(code, "delivering", 0);
                case SIGNALLING -> tell(code, "signalling", 0);
                case RESTARTING -> tell(code, "restarting", 0);
                case LOGGING -> tell(code, "logging", 0);
                case CONSOLE -> code.invokestatic(SEAM, "readsConsole", MTD_void);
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

        /** Calls {@link Seam} with the slot {@code first} and the next. */
        private static void tell(CodeBuilder code, String method, int first) {
            code.aload(first)
                    .aload(first + 1)
                    .invokestatic(SEAM, method, MethodTypeDesc.of(CD_void, CD_Object, CD_Object));
        }
    }

    /** By the internal name of the class, and the name of the method. */
    private static final Map<String, Map<String, Hook>> HOOKED = Map.of(
            "scala/concurrent/Await$",
            Map.of("result", Hook.AWAITING, "ready", Hook.AWAITING),
            "akka/actor/ActorCell",
            Map.of("invoke", Hook.DELIVERING, "systemInvoke", Hook.SIGNALLING, "faultRecreate", Hook.RESTARTING),
            "akka/actor/typed/internal/ActorMdc$",
            Map.of("setMdc", Hook.LOGGING),
            LOGGER,
            Map.of("callAppenders", Hook.LOGGING),
            "akka/event/slf4j/Slf4jLogger",
            Map.of("withMdc", Hook.LOGGING),
            "akka/remote/RemoteActorRefProvider$Internals",
            Map.of("transport", Hook.TRANSPORT),
            "akka/actor/ActorSystemImpl",
            Map.of("<init>", Hook.NEW_SYSTEM, "start", Hook.SYSTEM_STARTED),
            "com/typesafe/config/impl/ConfigImpl",
            Map.of("systemPropertiesAsConfigObject", Hook.PROPERTIES),
            "scala/io/StdIn",
            Map.of("readLine", Hook.CONSOLE),
            "org/h2/engine/ConnectionInfo",
            Map.of("getName", Hook.DATABASE));

    private Hooks() {}

    static boolean any(String type) {
        return HOOKED.containsKey(type);
    }

    static @Nullable Hook of(String type, String method) {
        return HOOKED.getOrDefault(type, Map.of()).get(method);
    }
}
