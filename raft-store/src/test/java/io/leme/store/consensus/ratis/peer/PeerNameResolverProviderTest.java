package io.leme.store.consensus.ratis.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A channel looks up no name before its first call, so these names need not exist.
class PeerNameResolverProviderTest {
    @ParameterizedTest
    @CsvSource({
        "etcd_1:2380, etcd_1",
        "app_etcd_1.app_default:2380, app_etcd_1.app_default",
        "_etcd:2380, _etcd",
        "etcd-1:2380, etcd-1:2380",
        "localhost:2380, localhost:2380",
        "[::1]:2380, [::1]:2380"
    })
    void everyPeerAddressGetsAChannel(String address, String authority) throws IOException {
        ManagedChannel channel = PeerChannelBuilder.build(Address.parse(address), Optional.empty());
        channel.shutdownNow();

        assertThat(channel.authority()).isEqualTo(authority);
    }
}
