package dev.darm.sim.weave;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import org.jspecify.annotations.Nullable;

/** Fails a run in which an application takes the simulated read journal or store of states for that of its server; the failed cast would only stop an actor. */
public final class ReadJournals {

    private static final SoughtNames OF_SERVERS = SoughtNames.of(
            "akka/persistence/cassandra/query/javadsl/CassandraReadJournal",
            "akka/persistence/cassandra/query/scaladsl/CassandraReadJournal",
            "akka/persistence/jdbc/query/javadsl/JdbcReadJournal",
            "akka/persistence/jdbc/query/scaladsl/JdbcReadJournal",
            "akka/persistence/r2dbc/query/javadsl/R2dbcReadJournal",
            "akka/persistence/r2dbc/query/scaladsl/R2dbcReadJournal",
            "akka/persistence/jdbc/state/javadsl/JdbcDurableStateStore",
            "akka/persistence/jdbc/state/scaladsl/JdbcDurableStateStore",
            "akka/persistence/r2dbc/state/javadsl/R2dbcDurableStateStore",
            "akka/persistence/r2dbc/state/scaladsl/R2dbcDurableStateStore");

    private static final ClassDesc SELF = ClassDesc.of(ReadJournals.class.getName());

    private ReadJournals() {}

    static byte[] weave(ClassFile classFile, byte[] bytes) {
        if (!new ConstantPool(bytes).names(OF_SERVERS)) return bytes;
        return classFile.transformClass(
                classFile.parse(bytes), ClassTransform.transformingMethodBodies((code, element) -> {
                    if (element instanceof TypeCheckInstruction cast
                            && cast.opcode() == Opcode.CHECKCAST
                            && OF_SERVERS.contains(cast.type().asInternalName()))
                        code.dup()
                                .ldc(cast.type().asSymbol().displayName())
                                .invokestatic(SELF, "casting", MethodTypeDesc.of(CD_void, CD_Object, CD_String));
                    code.with(element);
                }));
    }

    /** Called before {@code journal} is cast to the class of the simple name {@code wanted}. */
    public static void casting(@Nullable Object journal, String wanted) {
        if (journal != null && journal.getClass().getName().startsWith("dev.darm.journal."))
            Leaks.refuse("the class " + wanted + " (name an interface of its queries instead, such as "
                    + (wanted.endsWith("Store") ? "DurableStateStoreQuery)" : "EventsByTagQuery)"));
    }
}
