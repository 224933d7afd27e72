package io.leme.gateway.kind.network.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.PortRange;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangesTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/24,254,16,10.0.0.1,10.0.0.254,10.0.0.255",
        "10.0.0.0/22,1022,64,10.0.0.1,10.0.3.254,10.0.3.255",
        "10.96.0.0/12,1048574,256,10.96.0.1,10.111.255.254,10.111.255.255",
        "192.168.1.4/30,2,0,192.168.1.5,192.168.1.6,192.168.1.7",
        "fd00::/112,65535,256,fd00::1,fd00::ffff,fd00::1:0",
        "fd00::/64,4611686018427387903,256,fd00::1,fd00::3fff:ffff:ffff:ffff,fd00:0:0:1::"
    })
    void aRangeHasTheAddressesAndBandsOfKubernetes(
            String network, long size, int band, String first, String last, String outside) {
        var range = new AddressRange(IpNetwork.parse(network).orElseThrow());

        assertThat(range.bands()).isEqualTo(new Bands(size, band));
        assertThat(range.address(0)).hasToString(first);
        assertThat(range.address(size - 1)).hasToString(last);
        assertThat(range.contains(range.address(0))).isTrue();
        assertThat(range.contains(range.address(size - 1))).isTrue();
        assertThat(range.contains(IpAddress.parse(outside).orElseThrow())).isFalse();
        assertThat(range.contains(range.network().address())).isFalse();
        assertThat(range.bands().scan(new Random(1)).findFirst().orElseThrow())
                .isBetween((long) band, size - 1);
    }

    @Test
    void aScanHasEveryIndexOnceAndTheStaticOnesLast() {
        List<Long> order = new Bands(20, 16).scan(new Random(1)).boxed().toList();

        assertThat(order).hasSize(20).doesNotHaveDuplicates();
        assertThat(order.subList(0, 4)).containsExactlyInAnyOrder(16L, 17L, 18L, 19L);
    }

    @ParameterizedTest
    @CsvSource({
        "100-200,100-200",
        "100+5,100-105",
        "80,80-80",
        "200-100,",
        "1-65536,",
        "a-b,",
        "'',"
    })
    void portRangesHaveTheFormsOfKubernetes(String text, @Nullable String range) {
        assertThat(PortRange.parse(text).map(PortRange::toString))
                .isEqualTo(Optional.ofNullable(range));
    }
}
