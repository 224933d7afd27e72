package io.leme.launcher.cli;

import io.leme.gateway.config.FrontProxySettings;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;

/// The generated certificate for aggregated API servers. It has its own CA, because any holder of a
/// certificate from that CA can impersonate any user.
record FrontProxyKeys(PkiDirectory keys) {
    private static final String NAME = "front-proxy-client";

    /// @param folder of all generated keys
    static FrontProxyKeys in(Path folder) {
        return new FrontProxyKeys(
                PkiDirectory.open(
                        folder.resolve("front-proxy"), Clock.systemUTC(), new SecureRandom()));
    }

    FrontProxySettings settings() {
        return new FrontProxySettings(
                keys.identity("client", CertificateProfile.client(NAME)),
                keys.authorityCertificate(),
                List.of(NAME));
    }

    void renew() {
        keys.renew();
    }
}
