package io.leme.store.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.RatisSettings.Address;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Docker Compose makes host names with underscores, which `java.net.URI` does not take for hosts.
class PeerHostNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"etcd_1:2380", "app_etcd_1.app_default:2380", "_etcd:1", "[::1]:2380"})
    void aCallNamesItsMemberAsItIsConfigured(String address) {
        var headers = GrpcHeaders.request("/test.Service/Method", Address.parse(address), false, 1);

        assertThat(headers.authority()).hasToString(address);
    }
}
