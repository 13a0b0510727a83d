package dev.darm.sim.weave;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Method types in a JVM with the agent, in which all identity hash codes are the same. */
@Tag("simulated")
class MethodTypeHashesTest {

    @Test
    void typesOfOtherClassesHaveOtherHashCodes() {
        assertThat(Stream.of(Weaver.class, Seam.class, Hooks.class, Weaver[].class)
                        .map(type -> MethodType.methodType(void.class, type).hashCode()))
                .doesNotHaveDuplicates();
    }

    /** The JDK compares them by identity, and has made these before the agent began. */
    @Test
    void aTypeFromBeforeTheChangeIsNotMadeASecondTime() {
        MethodType anew = MethodType.methodType(Object.class, Object.class);

        assertThat(anew).isSameAs(MethodType.genericMethodType(1));
        assertThat(anew).isSameAs(MethodHandles.identity(Object.class).type());
        assertThat(MethodType.methodType(String.class, String.class).erase()).isSameAs(anew);
    }
}
