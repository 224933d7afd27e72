package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.leme.client.error.StoreException;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.process.DefaultSettings;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A gateway does not wait for a store that refuses it. The store wants certificates, and takes
/// writes from one of them.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("server")
@Timeout(120)
class StoreRefusalTest {
    private final String url = "https://127.0.0.1:" + ServerPorts.next();
    private final KindSchemas schemas = GatewayServer.schemas();
    private Path missingTokens;
    private PkiDirectory folder;
    private UpDataDirectory keys;
    private IdentityFiles stranger;
    private Path otherAuthority;
    private final Closer closer = new Closer();

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException, InterruptedException {
        missingTokens = temporary.resolve("missing.csv");
        folder = KeyFolders.open(temporary.resolve("data/pki"));
        PkiDirectory other = KeyFolders.open(temporary.resolve("other"));
        stranger =
                other.identity("gateway", CertificateProfile.client(UpCertificates.GATEWAY_NAME));
        otherAuthority = other.authorityCertificate();
        var settings =
                ParsedFlags.up(
                        "--data-dir=" + temporary.resolve("data"),
                        "--client-port=" + url.substring(url.lastIndexOf(':') + 1),
                        "--peer-port=" + ServerPorts.next());

        keys = settings.data();
        UpCertificates.prepare(
                folder,
                settings.host(),
                ServiceSettings.STANDARD.networks(),
                /* hasToken= */ true,
                List.of());
        var _ = EmbeddedStore.start(settings, List.of(), closer);
    }

    @AfterAll
    void stop() {
        closer.close();
    }

    /// The file of tokens is read in the stage after that of the store.
    @Test
    void theGatewayIsLetIn() throws IOException {
        assertThat(failure(keys.authority(), Optional.of(keys.identity("gateway"))))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith(missingTokens + " can't be read");
    }

    @Test
    void whoMayNotWriteDoesNotWait() throws IOException {
        assertRefused(failure(keys.authority(), Optional.of(keys.identity("admin"))));
    }

    @Test
    void aStoreThatIsNotTrustedIsNotWaitedFor() throws IOException {
        assertRefused(failure(otherAuthority, Optional.of(keys.identity("gateway"))));
    }

    @Test
    void whoIsNotTrustedDoesNotWait() throws IOException {
        assertRefused(failure(keys.authority(), Optional.of(stranger)));
        assertRefused(failure(keys.authority(), Optional.empty()));
    }

    private void assertRefused(Throwable failure) {
        assertThat(failure)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the store at " + url + " can't be used")
                .hasCauseInstanceOf(StoreException.class);
    }

    private Throwable failure(Path authority, Optional<IdentityFiles> identity) throws IOException {
        var access =
                new StoreAccess(
                        List.of(url), Optional.of(authority), identity, StoreAccess.DEFAULT_PREFIX);
        var trust =
                new TrustSettings(
                        Optional.empty(),
                        Optional.of(missingTokens),
                        new TokenKeyFiles(
                                keys.identity("service-accounts").key(),
                                List.of(keys.identity("service-accounts").certificate())),
                        Optional.empty(),
                        Optional.empty());
        var settings =
                new ServerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        access,
                        keys.identity("server"),
                        trust,
                        Set.of(),
                        DefaultSettings.API,
                        KubeletSettings.STANDARD,
                        DefaultSettings.STORAGE,
                        ServingSettings.STANDARD,
                        AuditSettings.NONE);
        try (var gateway = GatewayServer.open(settings, schemas)) {
            return catchThrowable(gateway::serve);
        }
    }
}
