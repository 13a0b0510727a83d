package dev.darm.sim.weave;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.classfile.ClassFile;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Weaves classes that compilers of other times have written. */
class WeaverTest {

    private static final ClassDesc NAME = ClassDesc.of("old.Numbered");
    private static final MethodTypeDesc NEXT = MethodTypeDesc.of(ConstantDescs.CD_int);

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] bytes) {
            return defineClass(NAME.packageName() + "." + NAME.displayName(), bytes, 0, bytes.length);
        }
    }

    /** {@code static int last; static synchronized int next() { return last = 7; }} */
    private static byte[] numbered(int version) {
        return ClassFile.of()
                .build(
                        NAME,
                        type -> type.withVersion(version, 0)
                                .withField("last", ConstantDescs.CD_int, ClassFile.ACC_STATIC)
                                .withMethodBody(
                                        "next",
                                        NEXT,
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_SYNCHRONIZED,
                                        code -> code.bipush(7)
                                                .dup()
                                                .putstatic(NAME, "last", ConstantDescs.CD_int)
                                                .ireturn()));
    }

    /** Before Java 5, version 49, a class could not name itself by a constant. */
    @ParameterizedTest
    @ValueSource(ints = {47, 48, 49, 52, 69})
    void aClassOfAnyAgeStillLoads(int version) throws ReflectiveOperationException {
        byte[] bytes = numbered(version);
        byte[] woven = new Weaver().transform(getClass().getClassLoader(), "old/Numbered", null, null, bytes);

        Class<?> loaded = new Loader().define(woven == null ? bytes : woven);

        assertThat(loaded.getMethod("next").invoke(null)).isEqualTo(7);
    }

    /** {@code static int next() { last = 7; switch (value) { case MAX - 1: return 1; case MAX: return 2; default: return 0; } }}, as compilers write it: by a table. */
    private static byte[] switching(int value) {
        return ClassFile.of()
                .build(
                        NAME,
                        type -> type.withField("last", ConstantDescs.CD_int, ClassFile.ACC_STATIC)
                                .withMethodBody("next", NEXT, ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC, code -> {
                                    List<Label> cases = List.of(code.newLabel(), code.newLabel(), code.newLabel());
                                    code.bipush(7)
                                            .putstatic(NAME, "last", ConstantDescs.CD_int)
                                            .loadConstant(value)
                                            .tableswitch(
                                                    cases.get(0),
                                                    List.of(
                                                            SwitchCase.of(Integer.MAX_VALUE - 1, cases.get(1)),
                                                            SwitchCase.of(Integer.MAX_VALUE, cases.get(2))));
                                    for (int i = 0; i < cases.size(); i++)
                                        code.labelBinding(cases.get(i))
                                                .loadConstant(i)
                                                .ireturn();
                                }));
    }

    @ParameterizedTest
    @CsvSource({"-2147483648, 0", "2147483645, 0", "2147483646, 1", "2147483647, 2"})
    void aSwitchWithACaseForTheHighestNumberIsWovenAndChoosesAsBefore(int value, int chosen)
            throws ReflectiveOperationException {
        byte[] woven =
                new Weaver().transform(getClass().getClassLoader(), "old/Numbered", null, null, switching(value));

        assertThat(new Loader()
                        .define(Objects.requireNonNull(woven))
                        .getMethod("next")
                        .invoke(null))
                .isEqualTo(chosen);
    }

    @Test
    void theInitialiserOfAClassThatCannotSeeTheWorldIsLeftAlone() {
        byte[] bytes = ClassFile.of()
                .build(
                        ClassDesc.of("apart.Plain"),
                        type -> type.withMethodBody(
                                "<clinit>", ConstantDescs.MTD_void, ClassFile.ACC_STATIC, code -> code.return_()));

        assertThat(new Weaver().transform(new ClassLoader(null) {}, "apart/Plain", null, null, bytes))
                .isNull();
        assertThat(new Weaver().transform(getClass().getClassLoader(), "apart/Plain", null, null, bytes))
                .isNotNull();
    }
}
