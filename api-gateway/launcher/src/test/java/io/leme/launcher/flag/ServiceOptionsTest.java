package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.ServiceSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceOptionsTest {
    private final List<String> problems = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    @Test
    void withoutFlagsTheSettingsAreTheStandardOnes() {
        assertThat(settings()).isEqualTo(ServiceSettings.STANDARD);
        assertThat(problems).isEmpty();
        assertThat(notices).isEmpty();
    }

    @Test
    void theNetworksKeepTheirOrder() {
        ServiceSettings settings =
                settings(
                        "--service-cluster-ip-range=fd00::/108," + "10.96.0.1/12",
                        "--endpoint-reconciler-type=master-count",
                        "--apiserver-count=3");

        assertThat(settings.networks()).hasToString("[fd00::/108, 10.96.0.0/12]");
        assertThat(settings.reconciler()).isEqualTo(ServiceSettings.Reconciler.MASTER_COUNT);
        assertThat(settings.serverCount()).isEqualTo(3);
        assertThat(problems).isEmpty();
        assertThat(notices).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--service-cluster-ip-range=10.0.0.0 | '10.0.0.0' is neither",
                "--service-cluster-ip-range=10.0.0.0/31 | at most 30 bits",
                "--service-cluster-ip-range=fd00::/63 | 64 to 126",
                "--service-cluster-ip-range=10.0.0.0/24,10.1.0.0/24 | 10.1.0.0/24 is a second",
                "--service-node-port-range=9-8 | 9-8 is not a range of ports",
                "--kubernetes-service-node-port=443 | 443 is not in the range",
                "--endpoint-reconciler-type=leases | leases is not one of",
                "--apiserver-count=0 | at least 1"
            })
    void aBadValueIsNamedWithItsFlag(String flag, String problem) {
        settings(flag);

        assertThat(problems)
                .singleElement()
                .asString()
                .startsWith(flag.substring(0, flag.indexOf('=')))
                .contains(problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/services#http://b:1 | must have the same URLs",
                "networking.k8s.io/*#http://b:1 | must have the same URLs",
                "/*#http://b:1,networking.k8s.io/*#http://b:1 | instead of /*"
            })
    void anOverrideThatPartsTheRecordsOfServicesIsRefused(String overrides, String problem) {
        override(overrides);

        assertThat(problems).singleElement().asString().contains(problem);
    }

    @Test
    void servicesCanMoveWithTheirAddresses() {
        override("/services#http://b:1,networking.k8s.io/*#http://b:1");
        override("/services#http://a:1");

        assertThat(problems).isEmpty();
    }

    private void override(String overrides) {
        var line =
                GatewaySettings.commandLine(
                        List.of(
                                "--etcd-servers=http://a:1",
                                "--etcd-servers-overrides=" + overrides));
        var _ = StoreOptions.storage(line, HistoryRetention.OFF, Optional.empty());
        problems.addAll(line.problems());
    }

    private ServiceSettings settings(String... flags) {
        var line = GatewaySettings.commandLine(List.of(flags));
        ServiceSettings settings = ServiceOptions.settings(line);
        problems.addAll(line.problems());
        notices.addAll(line.warnings());
        return settings;
    }
}
