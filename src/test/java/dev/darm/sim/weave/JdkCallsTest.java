package dev.darm.sim.weave;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new JDK may have renamed what is changed, and the JVM does not verify its own classes. */
class JdkCallsTest {

    static Stream<String> changed() {
        return JdkCalls.CHANGES.keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("changed")
    void eachChangeFindsItsPlaceInThisJdkAndLeavesASoundClass(String name) throws IOException {
        byte[] bytes;
        try (InputStream file = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            bytes = file.readAllBytes();
        }

        byte[] changed = new JdkCalls().transform(null, name, null, null, bytes);

        assertThat(ClassFile.of().verify(Objects.requireNonNull(changed))).isEmpty();
        assertThat(JdkCalls.CHANGES.get(name))
                .allMatch(
                        change -> ClassFile.of().parse(bytes).methods().stream().anyMatch(change::concerns));
    }
}
