package io.leme.gateway.aggregation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteConnectionsTest {
    private static final InetSocketAddress POD =
            new InetSocketAddress(InetAddress.ofLiteral("2001:db8::1"), 443);
    private static final RemoteApi API =
            new RemoteApi(
                    "v1.a.example",
                    new GroupVersion("a.example", "v1"),
                    new ServiceReference("default", "s", 443),
                    "",
                    true);

    @Test
    void aRenewedCertificateIsUsedAndAnUnreadableOneIsNot(@TempDir Path folder) throws Exception {
        var pki = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        IdentityFiles files = pki.identity("old", CertificateProfile.client("front"));
        IdentityFiles next = pki.identity("new", CertificateProfile.client("front"));
        var identity = files.reloaded();
        var connections =
                new RemoteConnections(API, _ -> POD, () -> Optional.of(identity.latest()));
        connections.enable();
        DialOptions first = connections.request("/").options();

        Files.delete(files.key());
        assertThat(connections.request("/").options()).isEqualTo(first);
        Files.copy(next.key(), files.key());
        assertThat(connections.request("/").options()).isEqualTo(first);

        Files.copy(next.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
        assertThat(connections.request("/").options()).isNotEqualTo(first);
    }

    @Test
    void onlyAProgramOnThisMachineIsReachedWithoutVerification() throws Exception {
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9443);
        var backend =
                new AtomicReference<ServiceBackend>(
                        new ServiceBackend.LocalProgram(loopback, true));
        var services =
                new ServiceResolver() {
                    @Override
                    public InetSocketAddress resolve(ServiceReference service) {
                        return POD;
                    }

                    @Override
                    public ServiceBackend backend(ServiceReference service) {
                        return backend.get();
                    }
                };
        var placeholder =
                new RemoteApi(API.name(), API.groupVersion(), API.service(), "Cg==", false);
        var connections = new RemoteConnections(placeholder, services, Optional::empty);
        connections.enable();

        assertThat(connections.request("/").options().authorities()).isEmpty();
        assertThat(connections.request("/").options().address()).contains(loopback);

        backend.set(new ServiceBackend.Network(loopback));
        assertThatThrownBy(() -> connections.request("/")).hasMessageContaining("no certificate");
    }
}
