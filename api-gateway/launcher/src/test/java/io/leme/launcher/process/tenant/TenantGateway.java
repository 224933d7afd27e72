package io.leme.launcher.process.tenant;

import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.process.DefaultSettings;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.TestGateway;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/// A gateway in this process with the access settings of `leme up`, which knows the callers'
/// tokens.
record TenantGateway(GatewayServer server, TenantClient client) implements AutoCloseable {
    /// @param store the URL of an empty store
    static TenantGateway start(Path folder, String store)
            throws IOException, GeneralSecurityException {
        var keys = KeyFolders.open(folder.resolve("pki"));
        IdentityFiles own =
                keys.identity("server", CertificateProfile.server("leme", List.of("127.0.0.1")));
        Path authority = keys.authorityCertificate();
        var server =
                TestGateway.serve(
                        new ServerSettings(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                new StoreAccess(
                                        List.of(store),
                                        Optional.empty(),
                                        Optional.empty(),
                                        StoreAccess.DEFAULT_PREFIX),
                                own,
                                new TrustSettings(
                                        Optional.empty(),
                                        Optional.of(TenantCluster.FOLDER.resolve("tokens.csv")),
                                        new TokenKeyFiles(own.key(), List.of(own.certificate())),
                                        Optional.of(authority),
                                        Optional.empty()),
                                EnumSet.allOf(BuiltInController.class),
                                DefaultSettings.API_OF_UP,
                                KubeletSettings.STANDARD,
                                DefaultSettings.STORAGE,
                                ServingSettings.STANDARD,
                                AuditSettings.NONE));
        return new TenantGateway(
                server,
                new TenantClient(
                        "https://127.0.0.1:" + server.address().getPort(),
                        ClientTls.trusting(PemFiles.certificates(authority), Optional.empty())));
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
