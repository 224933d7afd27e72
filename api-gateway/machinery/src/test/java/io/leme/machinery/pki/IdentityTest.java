package io.leme.machinery.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.tls.Identity;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class IdentityTest {
    private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");

    private static final CertificateAuthority AUTHORITY =
            CertificateAuthority.create("ca", NOW, new SecureRandom());

    /// Issued once, because RSA keys take seconds.
    private static final Map<CertificateProfile, Identity> ISSUED =
            bothAlgorithms().stream()
                    .collect(Collectors.toMap(each -> each, each -> AUTHORITY.issue(each, NOW)));

    static List<CertificateProfile> bothAlgorithms() {
        return List.of(
                CertificateProfile.person("somebody"), CertificateProfile.client("a-process"));
    }

    @ParameterizedTest
    @MethodSource("bothAlgorithms")
    void aKeyBelongsToItsOwnCertificateOnly(CertificateProfile profile) {
        Identity one = ISSUED.get(profile);
        Identity other = AUTHORITY.issue(profile, NOW);

        assertThat(one.isPair()).isTrue();
        assertThat(new Identity(one.certificate(), other.key()).isPair()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("bothAlgorithms")
    void aCertificateIsKnownByTheAuthorityThatIssuedIt(CertificateProfile profile) {
        Identity issued = ISSUED.get(profile);
        var other = CertificateAuthority.create("ca", NOW, new SecureRandom());

        assertThat(IssuerCheck.isIssuedBy(issued.certificate(), AUTHORITY.self().certificate()))
                .isTrue();
        assertThat(IssuerCheck.isIssuedBy(issued.certificate(), other.self().certificate()))
                .isFalse();
    }
}
