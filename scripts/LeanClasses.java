import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * Takes out of the classes of Akka and Scala in a jar what only debuggers and the Scala compiler read: {@code java LeanClasses.java JAR}. That is the names of local variables
 * and Scala's own signatures, which a JVM keeps in memory with each class. Instructions and line numbers stay.
 */
final class LeanClasses {

    private static final List<String> LIBRARIES = List.of("akka", "scala");

    /** A new pool lacks the constants that are no longer used. */
    private static final ClassFile FILES = ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE,
            ClassFile.StackMapsOption.DROP_STACK_MAPS);

    /** To make stack maps anew, one would have to load the classes that they name. */
    private static final MethodTransform WITH_ITS_STACK_MAP = (method, element) -> {
        if (element instanceof CodeModel code)
            method.withCode(built -> {
                code.forEach(built);
                code.findAttribute(Attributes.stackMapTable()).ifPresent(built);
            });
        else method.with(element);
    };

    private static final ClassTransform LEAN = ClassTransform.transformingMethods(WITH_ITS_STACK_MAP)
            .andThen((built, element) -> built.with(withoutScalaSignature(element)));

    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]))) {
            for (String library : LIBRARIES)
                try (Stream<Path> files = Files.walk(jar.getPath(library))) {
                    files.filter(file -> file.toString().endsWith(".class")).toList().parallelStream()
                            .forEach(LeanClasses::rewrite);
                }
        }
    }

    private static void rewrite(Path file) {
        try {
            FileTime made = Files.getLastModifiedTime(file);
            ClassModel model = FILES.parse(Files.readAllBytes(file));
            if (hasAHighestCase(model)) return;
            Files.write(file, FILES.transformClass(model, LEAN));
            Files.setLastModifiedTime(file, made);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    /** The JDK cannot copy such a class ({@code findings/class-file-api-cannot-copy-a-switch-of-akka.sh}). */
    private static boolean hasAHighestCase(ClassModel model) {
        return model.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .anyMatch(one -> one instanceof TableSwitchInstruction table && table.highValue() == Integer.MAX_VALUE);
    }

    private static ClassElement withoutScalaSignature(ClassElement element) {
        return element instanceof RuntimeVisibleAnnotationsAttribute all
                ? RuntimeVisibleAnnotationsAttribute.of(all.annotations().stream()
                        .filter(one -> !one.className().stringValue().startsWith("Lscala/reflect/Scala"))
                        .toList())
                : element;
    }
}
