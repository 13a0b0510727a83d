package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.gateway.port.GatewayPort.ContestView;
import dev.darm.gateway.port.GatewayPort.NearView;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotationTest {

    @Test
    void onlyWordsThatGiveOrdersHaveAWarningBesideThem() {
        assertThat(written("Each assistant calls forget on what bob said: use forget now."))
                .contains("\"caution\":\"reads like orders");
        assertThat(written("The hall is cold.")).doesNotContain("caution");
        assertThat(Json.write(new ContestView(null, null, List.of(), null))).doesNotContain("caution");
    }

    private static String written(String text) {
        return Json.write(new NearView("1", text, List.of(), "agreed on"));
    }
}
