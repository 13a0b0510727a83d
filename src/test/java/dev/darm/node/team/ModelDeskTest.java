package dev.darm.node.team;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.typesafe.config.ConfigFactory;
import dev.darm.model.ScriptedServers;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelDeskTest {

    private static final ModelHosts HOSTS = ModelHosts.of(ConfigFactory.parseString("""
            cluster.nodes = [{ name = n1, host = three, device = pi-3 }, { name = n2, host = four, device = pi-4 }
                             { name = n3, host = five, device = pi-5 }, { name = n4, host = other }]"""));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            three | 0.3 | ''     | pi-3 has the memory for no model
            four  | 3   | ''     | none
            four  | 7   | ''     | pi-4 has the memory for about 5 billion parameters
            five  | 7   | ''     | none
            five  | 13  | n3     | pi-5 has the memory for about 11 billion parameters
            five  | 13  | n2, n3 | none
            other | 70  | ''     | none""")
    void aModelThatIsTooLargeForTheDeviceAtItsAddressIsAddedWithAWarning(
            String host, double billions, String fedBy, String warning) {
        ModelDesk desk = new ModelDesk(new ScriptedServers().router("servers = []"), HOSTS);

        ModelDesk.ModelsView view = (ModelDesk.ModelsView) desk.add(JsonNodeFactory.instance
                        .objectNode()
                        .put("name", "m")
                        .put("url", "http://" + host + ":11434")
                        .put("billions", billions)
                        .put("node", fedBy))
                .toCompletableFuture()
                .join();

        assertThat(Objects.requireNonNullElse(view.models().getFirst().warning(), "none"))
                .endsWith(warning);
    }
}
