import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.invoke.LambdaMetafactory;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Takes out of the classes in a jar what a node pays for and never uses: {@code java LeanClasses.java JAR}.
 *
 * <p>Akka and Scala lose the names of local variables and Scala's own signatures, which a JVM keeps in memory with each class. Their closures and DARM's can no longer
 * be serialized by Java, which no node allows: the AOT cache keeps no closure that can ({@code findings/aot-cache-without-scala-closures.sh}). All other instructions
 * and the line numbers stay.
 */
final class LeanClasses {

    private static final List<String> LIBRARIES = List.of("akka", "scala");
    private static final String OWN = "dev/darm";

    /** Made by the compilers in each class with closures that can be serialized. */
    private static final String READING = "$deserializeLambda$";

    private static final DirectMethodHandleDesc PLAIN = ConstantDescs.ofCallsiteBootstrap(
            ClassDesc.of(LambdaMetafactory.class.getName()),
            "metafactory",
            ConstantDescs.CD_CallSite,
            ConstantDescs.CD_MethodType,
            ConstantDescs.CD_MethodHandle,
            ConstantDescs.CD_MethodType);

    /** How many arguments both factories of closures have in common. */
    private static final int COMMON = 3;

    /** A new pool lacks the constants that are no longer used. */
    private static final ClassFile FILES = ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE,
            ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private static final ClassFile WITHOUT_NAMES = FILES.withOptions(
            ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES);

    /** The stack map stays: to make it anew, one would have to load the classes that it names. */
    private static final MethodTransform WITH_PLAIN_CLOSURES = (method, element) -> {
        if (element instanceof CodeModel code)
            method.withCode(built -> {
                for (CodeElement one : code)
                    if (one instanceof InvokeDynamicInstruction closure && canBePlain(closure))
                        built.invokedynamic(plain(closure));
                    else built.with(one);
                code.findAttribute(Attributes.stackMapTable()).ifPresent(built);
            });
        else method.with(element);
    };

    private static final ClassTransform LEAN = ClassTransform.dropping(LeanClasses::readsClosures)
            .andThen(ClassTransform.transformingMethods(WITH_PLAIN_CLOSURES))
            .andThen((built, element) -> built.with(withoutScalaSignature(element)));

    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]))) {
            for (String library : LIBRARIES) rewriteAll(jar.getPath(library), WITHOUT_NAMES, _ -> true);
            rewriteAll(jar.getPath(OWN), FILES, model -> model.elementStream().anyMatch(LeanClasses::readsClosures));
        }
    }

    private static void rewriteAll(Path folder, ClassFile how, Predicate<ClassModel> which) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(".class")).toList().parallelStream()
                    .forEach(file -> rewrite(file, how, which));
        }
    }

    private static void rewrite(Path file, ClassFile how, Predicate<ClassModel> which) {
        try {
            FileTime made = Files.getLastModifiedTime(file);
            ClassModel model = how.parse(Files.readAllBytes(file));
            if (!which.test(model) || hasAHighestCase(model)) return;
            Files.write(file, how.transformClass(model, LEAN));
            Files.setLastModifiedTime(file, made);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    private static boolean readsClosures(ClassElement element) {
        return element instanceof MethodModel method && method.methodName().equalsString(READING);
    }

    /** Whether nothing but serialization asks for the other factory. Scala also gives a function a second {@code apply} with its exact types, for calls by reflection. */
    private static boolean canBePlain(InvokeDynamicInstruction closure) {
        if (!closure.bootstrapMethod().methodName().equals("altMetafactory")) return false;
        List<ConstantDesc> all = closure.bootstrapArgs();
        List<ConstantDesc> wishes = all.subList(COMMON, all.size());
        int withBridges = LambdaMetafactory.FLAG_SERIALIZABLE | LambdaMetafactory.FLAG_BRIDGES;
        return wishes.equals(List.of(LambdaMetafactory.FLAG_SERIALIZABLE))
                || wishes.equals(List.of(withBridges, 0))
                || wishes.equals(List.of(withBridges, 1, all.get(COMMON - 1)))
                        && closure.typeSymbol().returnType().descriptorString().startsWith("Lscala/Function");
    }

    private static DynamicCallSiteDesc plain(InvokeDynamicInstruction closure) {
        return DynamicCallSiteDesc.of(
                PLAIN,
                closure.name().stringValue(),
                closure.typeSymbol(),
                closure.bootstrapArgs().subList(0, COMMON).toArray(ConstantDesc[]::new));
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
