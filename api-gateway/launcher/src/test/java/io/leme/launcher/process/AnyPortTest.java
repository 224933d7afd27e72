package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.leme.fixtures.Programs;
import io.leme.gateway.config.ApiSettings;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway that listens on any free port.
@Tag("process")
class AnyPortTest {
    /// Reserved for documentation; nothing is sent there.
    private static final String ADDRESS = "192.0.2.1";

    @Test
    void theServiceKubernetesLeadsToThePortThatWasOpened(@TempDir Path folder) throws Exception {
        Programs.require("etcd");
        ApiSettings standard = DefaultSettings.API;
        ApiSettings advertising =
                new ApiSettings(
                        Optional.of(ADDRESS),
                        standard.services(),
                        standard.authorization(),
                        standard.anonymous(),
                        standard.admission(),
                        standard.release(),
                        standard.tokens(),
                        standard.bootstrapTokens(),
                        standard.providers(),
                        standard.routing(),
                        standard.maxRuleAge(),
                        standard.activity());
        try (TestGateway gateway = TestGateway.start(folder, 0, advertising)) {
            assertEndpoint(gateway);

            gateway.restart();

            assertEndpoint(gateway);
        }
    }

    private static void assertEndpoint(TestGateway gateway) {
        try (KubernetesClient client = gateway.fabric8("any-port-" + gateway.port())) {
            Endpoints endpoints =
                    client.endpoints().inNamespace("default").withName("kubernetes").get();

            assertThat(endpoints.getSubsets().getFirst().getAddresses().getFirst().getIp())
                    .isEqualTo(ADDRESS);
            assertThat(endpoints.getSubsets().getFirst().getPorts().getFirst().getPort())
                    .isEqualTo(gateway.port());
            assertThat(
                            client.services()
                                    .inNamespace("default")
                                    .withName("kubernetes")
                                    .get()
                                    .getSpec()
                                    .getPorts()
                                    .getFirst()
                                    .getTargetPort()
                                    .getIntVal())
                    .isEqualTo(gateway.port());
        }
    }
}
