package io.leme.gateway.authn;

import static io.leme.machinery.pki.SampleIssuer.authority;
import static io.leme.machinery.pki.SampleIssuer.onlyFor;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.tls.Identity;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.SampleIssuer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.DERBMPString;
import org.bouncycastle.asn1.DERT61String;
import org.bouncycastle.asn1.DERVisibleString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CertificateAuthenticatorTest {
    private static final String UID = "1.3.6.1.4.1.57683.2";

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private final InstantSource clock = () -> now;
    private final SampleIssuer issuer = new SampleIssuer(now.plus(Duration.ofDays(1)));
    private Identity root;

    @BeforeEach
    void issueRoot() throws Exception {
        root = issuer.root("CN=root", authority(1));
    }

    @Test
    void aTrustedCertificateThatIsNoAuthorityVouchesOnlyForItself() throws Exception {
        root = issuer.root("CN=pinned");

        assertThat(user(root).name()).isEqualTo("pinned");
        assertRefused(issuer.below(root, "CN=admin"), "cannot sign");
    }

    @Test
    void intermediatesLimitTheirCertificates() throws Exception {
        Identity free = issuer.below(root, "CN=free", authority(5));
        Identity deep = issuer.below(free, "CN=deep", authority(5));
        Identity servers =
                issuer.below(root, "CN=s", authority(0), onlyFor(KeyPurposeId.id_kp_serverAuth));

        assertThat(user(issuer.below(free, "CN=jane")).name()).isEqualTo("jane");
        assertRefused(issuer.below(deep, "CN=jane"), "path length");
        assertRefused(issuer.below(servers, "CN=jane"), "incompatible key usage");
    }

    @Test
    void aVerdictIsNotRememberedBeyondTheEndOfTheRoot() throws Exception {
        root = new SampleIssuer(now.plusSeconds(5)).root("CN=old", authority(0));
        var leaf = List.of(issuer.below(root, "CN=jane").certificate());
        var shown = new Credentials(leaf, Optional.empty());
        Authenticator authenticator = authenticator();
        assertThat(authenticator.authenticate(shown))
                .isInstanceOf(AuthenticationResult.Known.class);

        now = now.plusSeconds(6);

        assertThat(authenticator.authenticate(shown))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void namesAreReadInEachStringTypeThatGoKnows() throws Exception {
        X500Name known =
                new X500NameBuilder()
                        .addRDN(BCStyle.CN, "first")
                        .addRDN(BCStyle.O, new DERBMPString("größe"))
                        .addRDN(BCStyle.CN, new DERT61String("#jane, +x"))
                        .build();
        X500Name unknown =
                new X500NameBuilder().addRDN(BCStyle.CN, new DERVisibleString("a")).build();

        User user = user(issuer.issue(Optional.of(root), known));
        assertThat(user.name()).isEqualTo("#jane, +x");
        assertThat(user.groups()).containsExactly("größe", "system:authenticated");
        assertRefused(issuer.issue(Optional.of(root), unknown), "unsupported string type");
    }

    @Test
    void theSubjectMayHaveOneUid() throws Exception {
        assertThat(user(issuer.below(root, "CN=a," + UID + "=7")).uid()).isEqualTo("7");
        assertRefused(issuer.below(root, "CN=a," + UID + "=7," + UID + "=8"), "several UIDs");
        assertRefused(issuer.below(root, "CN=a," + UID + "="), "an empty one");
    }

    @Test
    void aCertificateWithoutACommonNameIsNoCredential() throws Exception {
        assertThat(verdict(issuer.below(root, "O=system:masters")))
                .isEqualTo(new AuthenticationResult.Absent());
    }

    @Test
    void aChainIsVerifiedAgainWhenTheClockIsSetBack() throws Exception {
        var shown = new Credentials(issuer.below(root, "CN=jane").chain(), Optional.empty());
        Authenticator authenticator = authenticator();
        assertThat(authenticator.authenticate(shown))
                .isInstanceOf(AuthenticationResult.Known.class);

        now = Instant.EPOCH.minusSeconds(1);

        assertThat(authenticator.authenticate(shown))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    private void assertRefused(Identity client, String why) {
        assertThat(verdict(client))
                .isInstanceOfSatisfying(
                        AuthenticationResult.Refused.class,
                        refused -> assertThat(refused.reason()).contains(why));
    }

    private User user(Identity client) {
        return ((AuthenticationResult.Known) verdict(client)).user();
    }

    private AuthenticationResult verdict(Identity client) {
        return authenticator().authenticate(new Credentials(client.chain(), Optional.empty()));
    }

    private Authenticator authenticator() {
        return new CertificateAuthenticator(
                root::chain, RevocationCheck.Source.WITHOUT_LIST, clock.withZone(ZoneOffset.UTC));
    }
}
