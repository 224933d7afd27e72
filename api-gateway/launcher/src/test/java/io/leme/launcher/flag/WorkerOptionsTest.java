package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.launcher.process.DefaultSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerOptionsTest {
    @Test
    void onlyTheGatewayListensOnAllAddresses() {
        UpSettings up = settings("--workers --advertise-address=192.0.2.1");

        assertThat(up.gateway().host()).isEqualTo("0.0.0.0");
        assertThat(up.host()).isEqualTo("127.0.0.1");
        assertThat(up.api().routing().endpoints()).isTrue();
        assertThat(up.api().authorization()).isEqualTo(DefaultSettings.API.authorization());
        assertThat(up.workers().orElseThrow().tokenTtl()).hasHours(24);
    }

    @Test
    void flagsOverrideTheDefaults() {
        UpSettings up =
                settings("--workers --bind-address=192.0.2.1 --enable-aggregator-routing=false");

        assertThat(List.of(up.host(), up.gateway().host())).containsOnly("192.0.2.1");
        assertThat(up.api().advertisedAddress()).contains("192.0.2.1");
        assertThat(up.api().routing().endpoints()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'', 192.0.2.1:7", "api.test, api.test:7", "192.0.2.9:443, 192.0.2.9:443"})
    void nodesConnectToTheLoadBalancerIfThereIsOne(String flag, String endpoint) {
        UpSettings up =
                settings("--workers --bind-address=192.0.2.1 --control-plane-endpoint=" + flag);

        assertThat(up.workers().orElseThrow().nodeEndpoint(7)).isEqualTo(endpoint);
    }

    @ParameterizedTest
    @CsvSource({
        "--token-ttl=1h, --token-ttl needs --workers",
        "--control-plane-endpoint=a, --control-plane-endpoint needs --workers",
        "--workers --control-plane-endpoint=https://a, is not HOST[:PORT]",
        "--workers --control-plane-endpoint=a/b, is not HOST[:PORT]",
        "--workers --control-plane-endpoint=a:0, is not HOST[:PORT]",
        "--workers --control-plane-endpoint=a:65536, is not HOST[:PORT]",
        "--workers --nodes=0, --workers and --nodes exclude",
        "--workers --simulation-api, --workers and --simulation-api exclude",
        "--workers --follow=a:1, --workers and --follow exclude",
        "--workers --read-only, --workers and --read-only exclude",
        "--workers --time-scale=2, --time-scale needs --nodes",
        "--workers --token-ttl=0s, must be at least 1s",
        "--workers --advertise-address=host, must be an IPv4 unicast address",
        "--workers --advertise-address=2001:db8::1, must be an IPv4 unicast address",
        "--workers --image-repository=https://images.test, is not of the form",
        "--workers --cluster-cidr=10.0.0.0/8, overlaps the network of services"
    })
    void aWrongValueIsNamed(String line, String problem) {
        assertThatThrownBy(() -> settings("--bind-address=127.0.0.1 " + line))
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({"--workers, true", "--disable-force-detach-on-timeout=false, false"})
    void forcedDetachStaysOffUntilAStartSaysOtherwise(String again, boolean off) {
        String first = "--workers --bind-address=127.0.0.1";
        assertThat(settings(first).workers().orElseThrow().disableForceDetachOnTimeout()).isFalse();
        var line = UpSettings.commandLine(List.of(again));

        settings(first + " --disable-force-detach-on-timeout").machine().flags().addTo(line);

        assertThat(UpSettings.of(line).workers().orElseThrow().disableForceDetachOnTimeout())
                .isEqualTo(off);
    }

    private static UpSettings settings(String line) {
        return ParsedFlags.up(line.split(" "));
    }
}
