package dev.darm.sim.weave;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.AccessFlag;
import java.net.URL;
import java.net.URLConnection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the classes of an application whose static initialiser makes something that belongs to one process: settings out of its system properties, a reader of its
 * console, its host, an actor system, an object of its own that can be changed. It reads their files, and follows calls through the application's other classes as far as they are named in the code.
 */
final class ProcessBound {

    static final String INITIALISER = "<clinit>";

    /** The field in which a Scala object keeps itself. */
    static final String MODULE = "MODULE$";

    private static final Set<String> OF_A_PROCESS = Set.of(
            "com/typesafe/config/ConfigFactory.load",
            "com/typesafe/config/ConfigFactory.defaultApplication",
            "com/typesafe/config/ConfigFactory.defaultOverrides",
            "com/typesafe/config/ConfigFactory.systemProperties",
            "java/lang/System.getProperty",
            "java/lang/System.setProperty",
            "java/lang/System.in",
            "java/net/InetAddress.getLocalHost",
            "java/lang/Integer.getInteger",
            "java/lang/Long.getLong",
            "java/lang/Boolean.getBoolean",
            "scala/sys/package$.props",
            // or the threads of two nodes would meet, and those of one run be counted in the next
            "java/util/concurrent/CyclicBarrier.<init>",
            "java/util/concurrent/Phaser.<init>",
            "java/util/concurrent/Exchanger.<init>",
            // its pools are made behind an interface, and one of them begins work at once
            "io/reactivex/rxjava3/plugins/RxJavaPlugins.initIoScheduler",
            "akka/actor/ActorSystem.create",
            "akka/actor/ActorSystem$.apply",
            "akka/actor/typed/ActorSystem.create",
            "akka/actor/typed/ActorSystem$.apply");

    private static final List<String> NO_APPLICATION = List.of("java/", "scala/", "akka/", "dev/darm/", "[");

    /** The most methods that are read for one class. */
    private static final int MOST_METHODS = 200;

    private final Map<String, Optional<ClassModel>> models = new HashMap<>();
    private final Map<String, Boolean> bound = new HashMap<>();

    /** Whether the class of that internal name, or one that it extends, is such a class. */
    synchronized boolean inherits(ClassLoader loader, String name) {
        return is(loader, name)
                || model(loader, name)
                        .flatMap(ClassModel::superclass)
                        .filter(parent -> inherits(loader, parent.asInternalName()))
                        .isPresent();
    }

    synchronized boolean is(ClassLoader loader, String name) {
        Boolean known = bound.get(name);
        if (known != null) return known;
        boolean found = model(loader, name).filter(ProcessBound::canBeginAnew).isPresent()
                && reaches(loader, name, INITIALISER, "()V", new HashSet<>());
        bound.put(name, found);
        return found;
    }

    /** The constants of an enum and of an interface are one for the JVM, and so is the instance of a Scala object, with the fields that it inherits, or has in Scala 2.12. */
    private static boolean canBeginAnew(ClassModel type) {
        if (type.flags().has(AccessFlag.ENUM) || type.flags().has(AccessFlag.INTERFACE)) return false;
        if (type.majorVersion() < ClassFile.JAVA_5_VERSION) return false;
        if (!isObject(type)) return true;
        return extendsNothing(type)
                && code(type, INITIALISER, "()V")
                        .anyMatch(element -> element instanceof FieldInstruction field
                                && field.opcode() == Opcode.PUTSTATIC
                                && field.name().equalsString(MODULE));
    }

    static boolean isObject(ClassModel type) {
        return type.fields().stream().anyMatch(field -> field.fieldName().equalsString(MODULE));
    }

    private boolean reaches(ClassLoader loader, String owner, String method, String type, Set<String> seen) {
        Optional<ClassModel> model = model(loader, owner);
        if (model.isEmpty() || seen.size() >= MOST_METHODS || !seen.add(owner + "." + method + type)) return false;
        return code(model.get(), method, type).anyMatch(element -> switch (element) {
            case InvokeInstruction call -> {
                String called = call.owner().asInternalName();
                String name = call.name().stringValue();
                yield OF_A_PROCESS.contains(called + "." + name)
                        || reaches(loader, called, name, call.type().stringValue(), seen);
            }
            case FieldInstruction field
            when field.opcode() == Opcode.GETSTATIC -> {
                String read = field.owner().asInternalName();
                yield OF_A_PROCESS.contains(read + "." + field.name().stringValue())
                        || reaches(loader, read, INITIALISER, "()V", seen);
            }
            case FieldInstruction field
            when field.opcode() == Opcode.PUTSTATIC ->
                !field.name().equalsString(MODULE)
                        && isMutable(loader, field.type().stringValue());
            default -> false;
        });
    }

    /** Whether that is a plain class of the application with a field that is not final. What extends a library's class, as generated messages do, the library may keep too. */
    private boolean isMutable(ClassLoader loader, String descriptor) {
        return descriptor.startsWith("L")
                && model(loader, descriptor.substring(1, descriptor.length() - 1))
                        .filter(ProcessBound::extendsNothing)
                        .stream()
                        .flatMap(type -> type.fields().stream())
                        .anyMatch(field -> !field.flags().has(AccessFlag.STATIC)
                                && !field.flags().has(AccessFlag.FINAL));
    }

    private static boolean extendsNothing(ClassModel type) {
        return type.superclass()
                .filter(parent -> parent.asInternalName().equals("java/lang/Object"))
                .isPresent();
    }

    private static Stream<CodeElement> code(ClassModel model, String method, String type) {
        for (MethodModel one : model.methods())
            if (one.methodName().equalsString(method) && one.methodType().equalsString(type))
                return one.code().stream().flatMap(code -> code.elementStream());
        return Stream.empty();
    }

    /** Empty for a class that is not the application's. */
    private Optional<ClassModel> model(ClassLoader loader, String name) {
        if (Origin.begins(name, NO_APPLICATION)) return Optional.empty();
        Optional<ClassModel> known = models.get(name);
        if (known != null) return known;
        URL file = loader.getResource(name + ".class");
        Optional<ClassModel> read = file == null || Origin.ofFile(name, file) != Origin.APPLICATION
                ? Optional.empty()
                : Optional.of(ClassFile.of().parse(bytes(file)));
        models.put(name, read);
        return read;
    }

    private static byte[] bytes(URL file) {
        try {
            URLConnection connection = file.openConnection();
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream()) {
                return in.readAllBytes();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
