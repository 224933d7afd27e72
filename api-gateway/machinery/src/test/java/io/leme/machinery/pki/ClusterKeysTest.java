package io.leme.machinery.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import io.leme.common.x509.ChainTrustManager;
import io.leme.common.x509.ChainVerifier;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterKeysTest {
    private static final CertificateProfile PEER =
            CertificateProfile.peer("peer", List.of("fd00::1"));

    @TempDir Path folder;

    @Test
    void machinesOneStepApartAcceptEachOtherAndTheLastStepRefusesTheOldKeys() throws Exception {
        PkiDirectory keys = open(folder);
        open(folder.resolve("signer"));
        open(folder.resolve("front-proxy"));
        IdentityFiles tokens = keys.signingKey("service-accounts", PEER);
        IdentityFiles peer = keys.identity("peer", PEER);
        ClusterKeys first = ClusterKeys.read(folder);
        List<Identity> identities = new ArrayList<>();
        List<List<X509Certificate>> trusted = new ArrayList<>();
        for (int step = 0; step <= 6; step++) {
            if (step > 0) {
                ClusterKeys.read(folder).next(Instant.now(), new SecureRandom()).writeTo(folder);
                keys.renew();
            }
            assertThat(ClusterKeys.read(folder).phase())
                    .isEqualTo(List.of(ClusterKeys.Phase.values()).get(step % 3));
            identities.add(peer.readPair());
            trusted.add(PemFiles.certificates(keys.authorityCertificate()));
        }

        for (int step = 1; step <= 6; step++) {
            verify(identities.get(step), trusted.get(step - 1));
            verify(identities.get(step - 1), trusted.get(step));
        }
        verify(identities.get(3), trusted.getFirst());
        assertThat(identities.get(1))
                .as("issued only when needed")
                .isEqualTo(identities.getFirst());
        assertThatThrownBy(() -> verify(identities.getFirst(), trusted.get(3)))
                .isInstanceOf(CertificateException.class);
        assertThat(ClusterKeys.read(folder).files().values())
                .doesNotContainAnyElementsOf(first.files().values());
        assertThat(PemFiles.certificates(tokens.certificate())).hasSize(1);
    }

    private static void verify(Identity identity, List<X509Certificate> trusted) throws Exception {
        new ChainTrustManager(new ChainVerifier(trusted))
                .checkClientTrusted(identity.chain().toArray(X509Certificate[]::new), "EC");
    }

    private static PkiDirectory open(Path directory) {
        return PkiDirectory.open(directory, Clock.systemUTC(), new SecureRandom());
    }
}
