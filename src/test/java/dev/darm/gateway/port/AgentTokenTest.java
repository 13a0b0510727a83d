package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.EnumSet;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

class AgentTokenTest {

    private static final String SECRET = "0123456789abcdef";

    @Property
    void aTokenSaysWhoMayDoWhatAndUntilWhen(
            @ForAll @AlphaChars @StringLength(min = 1, max = 64) String agent,
            @ForAll boolean write,
            @ForAll boolean forget,
            @ForAll @IntRange(min = 0, max = 40_000) int days) {
        EnumSet<Right> rights = EnumSet.of(Right.READ);
        if (write) rights.add(Right.WRITE);
        if (forget) rights.add(Right.FORGET);
        AgentToken token = new AgentToken(agent, rights, LocalDate.EPOCH.plusDays(days));

        assertThat(AgentToken.read(token.sign(SECRET), SECRET)).contains(token);
        assertThat(AgentToken.read(token.sign(SECRET), "another secret")).isEmpty();
    }

    @Test
    void nobodyGivesItselfMoreRightsOrAnotherName() {
        String text = new AgentToken("reader", Set.of(Right.READ), LocalDate.of(2027, 1, 31)).sign(SECRET);

        assertThat(AgentToken.read(text.replace("~r~", "~rwf~"), SECRET)).isEmpty();
        assertThat(AgentToken.read(text.replace("reader", "alice"), SECRET)).isEmpty();
        assertThat(AgentToken.read(text.replace("2027", "2099"), SECRET)).isEmpty();
        assertThat(AgentToken.read("", SECRET)).isEmpty();
    }

    @Test
    void noAgentMayOperate() {
        assertThatThrownBy(() -> new AgentToken("alice", Set.of(Right.OPERATE), LocalDate.EPOCH))
                .hasMessageContaining("read, write, forget and manage");
    }
}
