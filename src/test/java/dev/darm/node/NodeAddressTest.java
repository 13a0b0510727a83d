package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AddressFromURIString;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeAddressTest {

    @ParameterizedTest
    @ValueSource(strings = {"fd00::1", "[fd00::1]"})
    void anAddressOfIpv6IsReadByAkkaAndHttpHoweverItIsWritten(String host) {
        NodeAddress node = new NodeAddress("a", host, 25_520, 8_558);
        String akka = "akka://darm@" + node.uriHost() + ":25520";

        assertThat(node.host()).isEqualTo("fd00::1");
        assertThat(URI.create(node.httpAddress()).getHost()).isEqualTo("[fd00::1]");
        assertThat(AddressFromURIString.parse(akka)).hasToString(akka);
    }
}
