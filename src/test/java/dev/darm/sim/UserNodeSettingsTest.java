package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserNodeSettingsTest {

    private static List<String> unheeded(String settings) {
        return UserNodeSettings.unheeded(ConfigFactory.parseString(settings).withFallback(UserNodeSettings.ofFiles()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            akka { actor.provider = remote, remote.artery.enabled = off } | only Artery
            akka.remote.artery.advanced.instruments = [shop.Tracer]       | not called
            tills.executor = akka.dispatch.ThreadPoolExecutorConfigurator | of tills gives way
            """)
    void aSettingThatDoesNothingInARunIsToldOf(String settings, String told) {
        assertThat(unheeded(settings)).singleElement().asString().contains(told);
    }

    @Test
    void ordinarySettingsAreNot() {
        assertThat(unheeded("tills.executor = thread-pool-executor, will.executor = Ines"))
                .isEmpty();
    }
}
