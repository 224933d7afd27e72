package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.meta.format.IpNetwork;
import io.leme.simulation.config.NetworkSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedNetworkOptionsTest {
    @Test
    void theNetworkOfPodsCanBeChangedOrLeftOut() {
        assertThat(network("--nodes=5000")).isEqualTo(NetworkSettings.STANDARD);
        assertThat(network("--nodes=1 --cluster-cidr=10.244.1.0/16").clusterCidr())
                .isEqualTo(IpNetwork.parse("10.244.0.0/16"));
        assertThat(network("--nodes=1 --cluster-cidr=").clusterCidr()).isEmpty();
    }

    @Test
    void theWiderProxyFlagWins() {
        assertThat(network("--nodes=1 --proxy-annotated").proxy())
                .isEqualTo(NetworkSettings.ProxyMode.ANNOTATED);
        assertThat(network("--nodes=1 --proxy-annotated --proxy").proxy())
                .isEqualTo(NetworkSettings.ProxyMode.ALL);
    }

    @ParameterizedTest
    @CsvSource({
        "--cluster-cidr=10.0.0.0/8, --cluster-cidr needs --nodes",
        "--nodes=1 --cluster-cidr=127.0.0.0/8, --cluster-cidr: 127.0.0.0/8 is not a network",
        "--nodes=1 --cluster-cidr=10.0.0.0/25, --cluster-cidr: 10.0.0.0/25 is not a network",
        "--nodes=300 --cluster-cidr=10.244.0.0/16, has ranges for 256 of the 300 nodes"
    })
    void aWrongValueIsNamed(String line, String problem) {
        assertThatThrownBy(() -> network(line)).hasMessageContaining(problem);
    }

    private static NetworkSettings network(String line) {
        var start = ParsedFlags.up(line.split(" "));
        return start.cluster().orElseThrow().network();
    }
}
