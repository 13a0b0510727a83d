package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.encoder.Sentences;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Sentences of a manual that have every word of a question, and do not answer it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MisleadingWordsTest {

    private AgentWithNotes agent;

    @BeforeAll
    void learn() throws IOException {
        agent = new AgentWithNotes(Optional.of(new Sentences()));
        agent.learn("lamp.txt", """
                LAMP(1)                General Commands Manual                LAMP(1)

                CONFIGURATION
                       The lamp will trim a wick that gives no light.

                       Checks are in place to convert the `wicks` file of an old lamp.

                   Verbosity
                       1      Print nothing but fatal faults.

                       2      Print warnings and faults too.

                FILES
                       All options are set in a configuration file, which is located at /etc/lamp.conf.

                       /etc/lamp.conf is the default configuration file.
                """);
    }

    @AfterAll
    void close() throws IOException {
        agent.close();
    }

    @Test
    void theWordsAloneSettleNeitherAWayNorANameOfSeveralParts() throws IOException {
        int before = agent.readings;

        agent.ask("How can I check the lamp?");
        agent.ask("What does no_trim_wick do in lamp?");

        assertThat(agent.readings).isEqualTo(before + 2);
    }

    @Test
    void aLevelOfASettingIsNoExitCode() throws IOException {
        assertThat(agent.ask("What does exit code 2 from lamp mean?").abstained())
                .isTrue();
    }

    @Test
    void twoClaimsWithOnePathAreNoRivals() throws IOException {
        assertThat(agent.ask("Where is the lamp config file?").text()).contains("/etc/lamp.conf");
    }
}
