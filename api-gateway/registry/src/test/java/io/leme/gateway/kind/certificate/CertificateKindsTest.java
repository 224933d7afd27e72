package io.leme.gateway.kind.certificate;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.pki.SampleIssuer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of the kinds of certificates that need keys or the time. The others are in the
/// transcript `release-1.37.txt`.
class CertificateKindsTest extends EngineFixture {
    private static final SamplePodCertificate POD = SamplePodCertificate.withKey("Ed25519");
    private static final SamplePodCertificate OTHER = SamplePodCertificate.withKey("Ed25519");

    private final Resource requests = resource("certificates.k8s.io", "podcertificaterequests");

    @ParameterizedTest
    @CsvSource({
        "EC,",
        "Ed25519,",
        "RSA,RSA keys must have modulus size 3072 or 4096",
        "Ed448,unknown public key type"
    })
    void aKeyIsOneThatKubeletsMake(String algorithm, @Nullable String why) {
        assertOutcome(
                why,
                () -> create(requests, SamplePodCertificate.withKey(algorithm).request("a", "n")));
    }

    @Test
    void aRequestProvesThatItsSenderHasTheKey() {
        assertOutcome("invalid signature", () -> create(requests, POD.request("a", "n", OTHER)));
    }

    /// The times are minutes from now.
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "0,60,30,a.b,",
                "-4,1436,6,a.b@c.d,",
                "-6,60,30,a.b,within 5 minutes",
                "6,90,30,a.b,within 5 minutes",
                "0,59,30,a.b,lifetime must be >= 1 hour",
                "0,1441,30,a.b,lifetime must be <= spec.maxExpirationSeconds (86400)",
                "0,60,9,a.b,10 minutes after status.notBefore",
                "0,60,51,a.b,10 minutes before status.notAfter",
                "0,60,30,a..b,should not contain '..'",
                "0,60,30,a.,should not start or end with '.'",
                "0,60,30,a@@b,invalid EmailAddress"
            })
    void anIssuedCertificateBeginsNowAndKeepsToTheRequest(
            int from, int to, int refresh, String name, @Nullable String why) {
        ObjectNode status =
                issued(POD.certificate(minute(from), minute(to), name), from, to, refresh);

        assertOutcome(why, () -> answer(status));
    }

    @Test
    void theStatusHasTheTimesOfACertificateForTheRequestedKey() {
        String own = POD.certificate(minute(0), minute(60), "a");
        String broken = "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n";

        assertOutcome(
                "not issued to the requested public key",
                () -> answer(issued(OTHER.certificate(minute(0), minute(60), "a"), 0, 60, 30)));
        assertOutcome("NotBefore time encoded", () -> answer(issued(own, 1, 60, 30)));
        assertOutcome("NotAfter time encoded", () -> answer(issued(own, 0, 61, 30)));
        assertOutcome(
                "status.beginRefreshAt: Required",
                () -> answer(issued(own, 0, 60, 30).without("beginRefreshAt")));
        assertOutcome(
                "leaf certificate does not parse", () -> answer(issued(broken + own, 0, 60, 30)));
        assertOutcome(
                "intermediate certificate does not parse",
                () -> answer(issued(own + broken, 0, 60, 30)));
        assertOutcome(
                "may not be more than 102400 bytes",
                () -> answer(issued(own + " ".repeat(102400), 0, 60, 30)));
    }

    @Test
    void anIssuedCertificateIsNeverReplaced() {
        answer(issued(POD.certificate(minute(0), minute(60), "a"), 0, 60, 30));

        assertOutcome(
                "immutable after PodCertificateRequest is issued",
                () -> answer(issued(POD.certificate(minute(0), minute(60), "b"), 0, 60, 30)));
    }

    @Test
    void aBundleHasOnlyAuthoritiesAndEachOnce() throws Exception {
        String authority =
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(
                                Base64.getEncoder()
                                        .encodeToString(
                                                new SampleIssuer(NOW)
                                                        .root("CN=a", SampleIssuer.authority(0))
                                                        .certificate()
                                                        .getEncoded()));

        assertOutcome(
                "entry 1 does not have the CA bit set",
                () -> createBundle(authority + POD.certificate(minute(0), minute(60), "a")));
        assertOutcome(
                "duplicate trust anchor (indices [0 1])",
                () -> createBundle(authority + authority));
        assertOutcome(
                "may not be more than 1048576 bytes",
                () -> createBundle(authority + " ".repeat(1 << 20)));
        assertOutcome(null, () -> createBundle("a comment\n" + authority));
    }

    private void createBundle(String pem) {
        createIn(
                resource("certificates.k8s.io", "clustertrustbundles"),
                "",
                "{'metadata':{'name':'a'},'spec':{'trustBundle':'%s'}}"
                        .formatted(pem.replace("\n", "\\n")));
    }

    private static ObjectNode issued(String chain, int from, int to, int refresh) {
        return tree("""
        {'conditions':[{'type':'Issued','status':'True','reason':'R','lastTransitionTime':'%s'}],
         'notBefore':'%s','notAfter':'%s','beginRefreshAt':'%s'}
        """
                        .formatted(minute(0), minute(from), minute(to), minute(refresh)))
                .put("certificateChain", chain);
    }

    private void answer(ObjectNode status) {
        if (requests.list("default", ListOptions.ALL).items().isEmpty()) {
            create(requests, POD.request("a", "n"));
        }
        var _ =
                GatewayWrites.patch(
                        requests,
                        name("default", "a"),
                        "status",
                        current -> current.deepCopy().set("status", status));
    }

    private static Instant minute(int minutes) {
        return NOW.truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofMinutes(minutes));
    }

    /// @param why a part of the error; null if the write succeeds
    private static void assertOutcome(@Nullable String why, Runnable write) {
        if (why == null) {
            write.run();
        } else {
            assertThatThrownBy(write::run)
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining(why);
        }
    }
}
