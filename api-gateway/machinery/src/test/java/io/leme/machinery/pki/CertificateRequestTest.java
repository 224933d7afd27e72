package io.leme.machinery.pki;

import static io.leme.machinery.pki.SampleRequest.asking;
import static io.leme.machinery.pki.SampleRequest.commonName;
import static io.leme.machinery.pki.SampleRequest.der;
import static io.leme.machinery.pki.SampleRequest.field;
import static io.leme.machinery.pki.SampleRequest.hex;
import static io.leme.machinery.pki.SampleRequest.organization;
import static io.leme.machinery.pki.SampleRequest.pem;
import static io.leme.machinery.pki.SampleRequest.signed;
import static io.leme.machinery.pki.SampleRequest.string;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bouncycastle.util.Arrays.concatenate;

import io.leme.common.tls.Identity;
import io.leme.machinery.pki.CertificateRequest.NameKind;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The answers are those of Go's `encoding/pem` and `crypto/x509`.
class CertificateRequestTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Identity AUTHORITY =
            CertificateAuthority.create("signer", NOW, new SecureRandom()).self();
    private static final byte[] EVE = commonName(string(0x0C, "eve"));
    private static final int DNS = 0x82;

    @ParameterizedTest
    @CsvSource({
        "UTF8String, 0c02c3a9, é",
        "PrintableString, 13032a2661, *&a",
        "IA5String, 16026140, a@",
        "NumericString, 1203312032, 1 2",
        "T61String, 1401e9, é",
        "BMPString, 1e04006100e9, aé",
        "BMPString with a terminator, 1e0400610000, a",
        "BMPString, 1e1c00730079007300740065006d003a006d006100730074006500720073, system:masters",
        "VisibleString, 1a0e73797374656d3a6d617374657273,",
        "UniversalString, 1c0400000061,",
        "GeneralString, 1b0161,",
        "BIT STRING, 03020061,",
        "constructed UTF8String, 2c030c0161,",
        "tagged UTF8String, a0030c0161,"
    })
    void aRequestShowsExactlyTheGroupsThatItsCertificateGives(
            String type, String value, String group) throws Exception {
        String request = field(pem(signed(concatenate(organization(hex(value)), EVE))));
        List<String> groups = group == null ? List.of() : List.of(group);

        assertThat(CertificateRequest.problem(request)).isEmpty();
        assertThat(CertificateRequest.parse(request).subject())
                .as(type)
                .isEqualTo(new CertificateSubject("eve", groups, List.of()));
        assertThat(holderOf(sign(request)))
                .isEqualTo(new CertificateSubject("eve", groups, List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "0c02c1a1, invalid UTF-8",
        "130140, invalid PrintableString",
        "1601e9, invalid IA5String",
        "120161, invalid NumericString",
        "1e0100, invalid BMPString",
        "1e02d800, invalid BMPString",
        "0c810161, non-minimal length"
    })
    void aValueThatItsTypeDoesNotAllowIsRefused(String value, String problem) throws Exception {
        assertRefused(signed(organization(hex(value))), problem);
    }

    @Test
    void groupsAreCertifiedInOnePartAndOnlyTheLastCommonName() throws Exception {
        byte[] subject =
                concatenate(
                        organization(string(0x0C, "b")),
                        EVE,
                        organization(string(0x0C, "a")),
                        commonName(string(0x0C, "")));

        assertThat(sign(field(pem(signed(subject)))).getSubjectX500Principal().getName())
                .isEqualTo("O=a+O=b");
    }

    @Test
    void alternativeNamesAreReadFromEveryAttribute() throws Exception {
        byte[] names = asking(string(DNS, "a"), der(0x88, hex("2a03")), der(0x87, hex("0a000001")));
        String request = field(pem(signed(EVE, hex("0500"), names)));

        assertThat(
                        List.of(NameKind.values()).stream()
                                .filter(CertificateRequest.parse(request)::has))
                .containsExactly(NameKind.DNS, NameKind.IP);
        assertThat(sign(request).getSubjectAlternativeNames())
                .containsExactly(List.of(2, "a"), List.of(7, "10.0.0.1"));
        assertRefused(
                signed(EVE, names, asking(string(DNS, "b"))), "duplicate requested extensions");
        assertRefused(signed(EVE, asking(der(0x87, hex("0a00")))), "IP address of length 2");
        assertRefused(signed(EVE, asking(string(DNS, "é"))), "invalid IA5String");
        assertRefused(concatenate(signed(EVE), hex("00")), "trailing data");
    }

    @Test
    void theBlockIsFoundWhereKubectlFindsIt() throws Exception {
        String pem = pem(signed(EVE));
        String key = "-----BEGIN KEY-----\nAAAA\n-----END KEY-----\n";

        for (String valid :
                List.of(
                        "text\n" + pem + key,
                        pem.replace("\n", " \r\n").strip(),
                        pem.replaceFirst("\n", "\nA: b\n\n"),
                        key.replace("AAAA", "AAA") + pem)) {
            assertThat(CertificateRequest.problem(field(valid))).as(valid).isEmpty();
        }
        for (String invalid :
                List.of(
                        key + pem,
                        " " + pem,
                        "# " + pem,
                        pem.replace("\n", ""),
                        pem.strip() + "x")) {
            assertThat(CertificateRequest.problem(field(invalid)))
                    .as(invalid)
                    .contains("PEM block type must be CERTIFICATE REQUEST");
        }
    }

    @Test
    void theStatusHasOnlyCertificatesThatCanBeRead() {
        String pem = PemFiles.text(AUTHORITY.certificate());
        String empty = "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n";

        assertThat(IssuedCertificates.problem(field("text\n" + pem + pem + "text"))).isEmpty();
        assertThat(IssuedCertificates.problem(field(pem + PemFiles.text(AUTHORITY.key()))))
                .contains("only CERTIFICATE PEM blocks are allowed, found \"PRIVATE KEY\"");
        assertThat(IssuedCertificates.problem(field(pem.replaceFirst("\n", "\nA: b\n"))))
                .contains("no PEM block headers are permitted");
        assertThat(IssuedCertificates.problem(field(empty)))
                .contains("found CERTIFICATE PEM block containing 0 certificates");
        assertThat(IssuedCertificates.problem(field(empty.replaceFirst("\n", "\nAAAA\n"))))
                .contains("x509: malformed certificate");
    }

    @Test
    void onlyTheCertificateOfARequestHasASigningTime() throws Exception {
        var request = CertificateRequest.parse(field(pem(signed(EVE))));
        var signer = new RequestSigner(AUTHORITY, new SecureRandom());
        Instant now = AUTHORITY.certificate().getNotAfter().toInstant().minusSeconds(60);
        List<String> usages = List.of("digital signature", "client auth");
        Identity issued =
                new CertificateAuthority(AUTHORITY, new SecureRandom())
                        .issue(CertificateProfile.client("eve"), now);

        assertThat(RequestSigner.signingTime(signer.sign(request, usages, now, Duration.ofDays(1))))
                .hasValue(now);
        assertThat(RequestSigner.signingTime(issued.certificate())).isEmpty();
    }

    @Test
    void aCertificateEndsWithItsAuthorityWhichSignsNothingAfterThat() throws Exception {
        var request = CertificateRequest.parse(field(pem(signed(EVE))));
        var signer = new RequestSigner(AUTHORITY, new SecureRandom());
        Instant end = AUTHORITY.certificate().getNotAfter().toInstant();
        List<String> usages = List.of("client auth");

        assertThat(
                        signer.sign(request, usages, end.minusSeconds(1), Duration.ofDays(1))
                                .getNotAfter())
                .isEqualTo(end);
        assertThatThrownBy(() -> signer.sign(request, usages, end, Duration.ofDays(1)))
                .hasMessageStartingWith("the authority expired");
    }

    @Test
    void aCertificateNamesTheKeyOfItsAuthorityAndNotItsSerialNumber() throws Exception {
        var issued = new JcaX509CertificateHolder(sign(field(pem(signed(EVE)))));

        assertThat(AuthorityKeyIdentifier.fromExtensions(issued.getExtensions()))
                .isEqualTo(new AuthorityKeyIdentifier(IssuerCheck.ownKey(AUTHORITY.certificate())));
    }

    private static void assertRefused(byte[] der, String problem) {
        assertThat(CertificateRequest.problem(field(pem(der)))).get().asString().contains(problem);
    }

    private static X509Certificate sign(String request) {
        return new RequestSigner(AUTHORITY, new SecureRandom())
                .sign(
                        CertificateRequest.parse(request),
                        List.of("client auth"),
                        NOW,
                        Duration.ofDays(1));
    }

    private static CertificateSubject holderOf(X509Certificate certificate) throws Exception {
        return new ClientAuthorities(AUTHORITY::chain).verify(List.of(certificate), NOW).subject();
    }
}
