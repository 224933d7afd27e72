package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.lifecycle.Closer;
import io.leme.common.x509.ParsedCertificate;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayCredentialsTest {
    private static final List<String> FLAGS =
            List.of(
                    "--etcd-servers=http://127.0.0.1:1",
                    "--advertise-address=192.0.2.1",
                    "--external-hostname=[2001:db8::5]:443",
                    "--service-cluster-ip-range=10.5.0.0/16,fd00::/112",
                    "--tls-san=LB.example,192.0.2.9",
                    "--tls-san=*.api.example");

    @TempDir Path folder;

    @Test
    void aGeneratedCertificateHasAllPublishedNames() throws Exception {
        try (var closer = new Closer()) {
            IdentityFiles files = GatewayCredentials.prepare(settings(), closer).identity();

            assertThat(
                            List.of(
                                    "192.0.2.1",
                                    "2001:db8::5",
                                    "10.5.0.1",
                                    "fd00::1",
                                    "lb.example",
                                    "192.0.2.9",
                                    "a.api.example"))
                    .allMatch(ParsedCertificate.of(files.read().certificate())::isFor);
        }
    }

    @Test
    void theNamesThatAConfiguredCertificateLacksAreFound() throws Exception {
        var profile = CertificateProfile.server("own", List.of("lb.example", "*.api.example"));
        IdentityFiles files = KeyFolders.open(folder.resolve("own")).identity("own", profile);

        try (var closer = new Closer()) {
            assertThat(GatewayCredentials.prepare(settings(), closer).missingNames(files))
                    .containsExactly("192.0.2.9", "2001:db8::5", "192.0.2.1", "10.5.0.1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://a", "a:6443", "10.0.0.256", "10.1", "a b", "*", "fe80::1%1"})
    void whatIsNeitherANameNorAnAddressIsRefused(String name) {
        assertThatThrownBy(() -> settings("--tls-san=" + name))
                .hasMessageContaining(name + " is neither a DNS name nor an IP address");
    }

    @Test
    void aSlowStartAndTheTimerRenewAtTheSameTime() throws Exception {
        try (var closer = new Closer()) {
            GatewayCredentials credentials = GatewayCredentials.prepare(settings(), closer);

            WarmUpClient.inParallel(200, port -> credentials.renew("https://localhost:" + port));

            assertThat(folder.resolve("kubeconfig")).content().contains("https://localhost:");
        }
    }

    private GatewaySettings settings(String... more) {
        List<String> flags = new ArrayList<>(FLAGS);
        flags.add("--data-dir=" + folder);
        flags.addAll(List.of(more));
        return GatewaySettings.of(GatewaySettings.commandLine(flags));
    }
}
