package io.leme.gateway.authn;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthenticatorTest {
    private static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
    private static final CertificateProfile ADMIN =
            CertificateProfile.client("leme-admin", "system:masters", "ops");
    private static final String TABLE =
            """
            secret,jane,7,"dev,system:masters"
            other,"john, the second",8
            """;

    @TempDir Path temporary;

    @Test
    void aCertificateNamesTheUserAndItsGroups() {
        Credentials shown = showing("ours", ADMIN);
        var admin =
                new User(
                        "leme-admin", "", List.of("system:masters", "ops", "system:authenticated"));

        assertThat(byCertificate(NOW).authenticate(shown))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                admin.with(credentialId(shown)),
                                List.of(),
                                shown.certificates().getFirst().getNotAfter().toInstant()));
    }

    /// `X509SHA256=` and the fingerprint that openssl prints.
    private static Map<String, List<String>> credentialId(Credentials shown) {
        try {
            byte[] certificate = shown.certificates().getFirst().getEncoded();
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate);
            String id = "X509SHA256=" + HexFormat.of().formatHex(digest);
            return Map.of("authentication.kubernetes.io/credential-id", List.of(id));
        } catch (GeneralSecurityException broken) {
            throw new AssertionError(broken);
        }
    }

    @Test
    void organizationsInOnePartOfTheSubjectAreAGroupEach() throws Exception {
        open("ours");
        Path folder = temporary.resolve("ours");
        Identity authority =
                new IdentityFiles(folder.resolve("ca.crt"), folder.resolve("ca.key")).read();
        var builder =
                new JcaX509v3CertificateBuilder(
                        authority.certificate(),
                        BigInteger.ONE,
                        Date.from(NOW),
                        Date.from(NOW.plus(Duration.ofDays(1))),
                        new X500Principal("CN=jane, O=dev+O=ops"),
                        authority.certificate().getPublicKey());
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(authority.key());
        var certificate = new JcaX509CertificateConverter().getCertificate(builder.build(signer));

        var shown = new Credentials(List.of(certificate), Optional.empty());
        var jane = new User("jane", "", List.of("dev", "ops", "system:authenticated"));
        assertThat(byCertificate(NOW).authenticate(shown))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                jane.with(credentialId(shown)),
                                List.of(),
                                shown.certificates().getFirst().getNotAfter().toInstant()));
    }

    @Test
    void aCertificateOfAnotherAuthorityIsRefused() {
        Credentials foreign = showing("theirs", ADMIN);

        assertThat(byCertificate(NOW).authenticate(foreign))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void anAuthorityThatTakesThePlaceOfAnotherIsTrusted() throws IOException {
        Authenticator known = byCertificate(NOW);
        Credentials theirs = showing("theirs", ADMIN);
        Credentials ours = showing("ours", ADMIN);
        Path authority = temporary.resolve("ours/ca.crt");

        Files.copy(temporary.resolve("theirs/ca.crt"), authority, REPLACE_EXISTING);
        assertThat(known.authenticate(theirs)).isInstanceOf(AuthenticationResult.Known.class);
        assertThat(known.authenticate(ours)).isInstanceOf(AuthenticationResult.Refused.class);

        Files.delete(authority);
        assertThat(known.authenticate(showing("theirs", CertificateProfile.client("jane"))))
                .isInstanceOf(AuthenticationResult.Known.class);
    }

    @Test
    void anExpiredCertificateIsRefused() {
        Credentials ours = showing("ours", ADMIN);

        assertThat(byCertificate(NOW.plus(Duration.ofDays(400))).authenticate(ours))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aServersCertificateIsNoClients() {
        Credentials server =
                showing("ours", CertificateProfile.server("leme", List.of("localhost")));

        assertThat(byCertificate(NOW).authenticate(server))
                .isEqualTo(
                        new AuthenticationResult.Refused(
                                "the certificate is not valid: x509: certificate specifies"
                                        + " an incompatible key usage"));
    }

    @Test
    void aTokenNamesTheUserAndItsGroups() {
        var tokens = parse(TABLE);

        assertThat(tokens.authenticate(bearing("secret")))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                new User(
                                        "jane",
                                        "7",
                                        List.of("dev", "system:masters", "system:authenticated")),
                                TokenScope.STANDARD.audiences()));
        assertThat(tokens.authenticate(bearing("other")))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                new User("john, the second", "8", List.of("system:authenticated")),
                                TokenScope.STANDARD.audiences()));
    }

    @Test
    void anUnknownTokenIsRefusedAndNoTokenIsNothing() {
        var tokens = parse(TABLE);

        assertThat(tokens.authenticate(bearing("secre")))
                .isInstanceOf(AuthenticationResult.Refused.class);
        assertThat(tokens.authenticate(new Credentials(List.of(), Optional.empty())))
                .isEqualTo(new AuthenticationResult.Absent());
    }

    @Test
    void aTokenOfTheTableIsForTheGatewayAlone() {
        var tokens = parse(TABLE);
        var shown = bearing("secret", "vault");

        assertThat(tokens.authenticate(shown)).isEqualTo(new AuthenticationResult.Absent());
    }

    @Test
    void aGoodCredentialIsEnoughBesideABadOne() {
        var both = Authenticator.firstOf(List.of(byCertificate(NOW), parse(TABLE)));
        var mixed = new Credentials(showing("theirs", ADMIN).certificates(), Optional.of("secret"));

        assertThat(both.authenticate(mixed)).isInstanceOf(AuthenticationResult.Known.class);
        assertThat(both.authenticate(showing("theirs", ADMIN)))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aByteOrderMarkCarriageReturnsAndCommentsMeanNothing() {
        var tokens = parse("\uFEFF# the \"team\r\n #old,eve,6\r\nsecret,bob,7\r\n");

        assertThat(tokens.authenticate(bearing("secret")))
                .isEqualTo(parse("secret,bob,7").authenticate(bearing("secret")));
        assertThat(tokens.authenticate(bearing("#old")))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aBadLineOfTheTableIsNamed() {
        assertThatThrownBy(() -> parse("a,b,c\n\nx,y\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("tokens.csv line 3 is not: token,user,uid,\"groups\"");
        assertThatThrownBy(() -> parse("a,b,c\na,d,e\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("tokens.csv line 2 repeats the token of another line");
    }

    private static Authenticator parse(String table) {
        return TokenFileAuthenticator.parse("tokens.csv", table, TokenScope.STANDARD);
    }

    private Authenticator byCertificate(Instant now) {
        open("ours");
        Path authority = temporary.resolve("ours/ca.crt");
        return new CertificateAuthenticator(
                PemFiles.reloadedCertificates(authority)::latest,
                RevocationCheck.Source.WITHOUT_LIST,
                Clock.fixed(now, ZoneOffset.UTC));
    }

    private Credentials showing(String authority, CertificateProfile profile) {
        IdentityFiles files = open(authority).identity("caller", profile);
        X509Certificate certificate = files.read().certificate();
        return new Credentials(List.of(certificate), Optional.empty());
    }

    private PkiDirectory open(String authority) {
        Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
        return PkiDirectory.open(temporary.resolve(authority), clock, new SecureRandom());
    }
}
