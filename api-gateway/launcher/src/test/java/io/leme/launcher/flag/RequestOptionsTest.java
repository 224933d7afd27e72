package io.leme.launcher.flag;

import static io.leme.launcher.flag.ParsedFlags.gatewayWithStore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.UsageException;
import io.leme.gateway.config.CipherSuite;
import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.KeyExchange;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.SniCertificate;
import io.leme.gateway.config.TlsPolicy;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestOptionsTest {
    @Test
    void cipherSuitesHaveGosNamesAndBrokenOnesAreNotOffered() {
        GatewaySettings settings =
                gatewayWithStore(
                        "--tls-cipher-suites=TLS_RSA_WITH_3DES_EDE_CBC_SHA,"
                                + "TLS_RSA_WITH_AES_128_GCM_SHA256,TLS_AES_128_GCM_SHA256,"
                                + "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,"
                                + "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");

        assertThat(settings.serving().connections().tls().tls12())
                .containsExactly(
                        CipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
                        CipherSuite.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
                        CipherSuite.TLS_RSA_WITH_AES_128_GCM_SHA256);
        assertThat(settings.notices()).hasSize(2);
    }

    @Test
    void theSuitesDontMatterForTls13() {
        assertThat(
                        gatewayWithStore(
                                        "--tls-min-version=VersionTLS13",
                                        "--tls-cipher-suites=TLS_AES_128_GCM_SHA256",
                                        "--tls-curve-preferences=23,4588")
                                .serving()
                                .connections()
                                .tls())
                .isEqualTo(
                        new TlsPolicy(
                                List.of(),
                                List.of(KeyExchange.X25519_MLKEM768, KeyExchange.P256),
                                true));
    }

    @Test
    void theNamesOfACertificateMayBeAddressesOfIpv6(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("both.pem"));

        assertThat(
                        gatewayWithStore(
                                        "--tls-sni-cert-key="
                                                + file
                                                + ","
                                                + file
                                                + ":*.a.test, ::1")
                                .serving()
                                .connections()
                                .sniCertificates())
                .containsExactly(
                        new SniCertificate(
                                new IdentityFiles(file, file), List.of("*.a.test", "::1")));
    }

    @Test
    void theLimitOfStreamsAndTheGracePeriodReachTheSettings() {
        ServingSettings serving =
                gatewayWithStore("--http2-max-streams-per-connection=7", "--livez-grace-period=2m")
                        .serving();
        assertThat(serving.connections().maxStreams()).isEqualTo(7);
        assertThat(serving.livezGracePeriod()).hasMinutes(2);
    }

    @Test
    void withoutAnAuthorityNoProxyIsBelieved() {
        GatewaySettings settings = gatewayWithStore("--requestheader-username-headers=X-User");
        assertThat(settings.frontProxy()).isEmpty();
        assertThat(settings.notices()).singleElement().asString().contains("no proxy is trusted");
    }

    @Test
    void theDefaultsAreThoseOfTheSettings() {
        ServingSettings serving = gatewayWithStore().serving();
        assertThat(serving.connections()).isEqualTo(ConnectionSettings.STANDARD);
        assertThat(serving.limits()).isEqualTo(RequestLimits.STANDARD);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --tls-min-version=1.3 | unknown tls version
                    --tls-min-version=VersionTLS10 | before TLS 1.2
                    --tls-cipher-suites=AES128-SHA | AES128-SHA not supported
                    --tls-cipher-suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 | HTTP/2 needs
                    --tls-curve-preferences=23,23 | duplicate
                    --tls-curve-preferences=P-256 | not supported
                    --tls-sni-cert-key=a.crt | is not of the form
                    --tls-sni-cert-key=a.crt,a.key: | is not of the form
                    --tls-sni-cert-key=a.crt,a.key | is not a file
                    --goaway-chance=0.5 | greater than 0.02
                    --goaway-chance=NaN | greater than 0.02
                    --http2-max-streams-per-connection=-1 | negative
                    --request-timeout=0 | must be positive
                    --min-request-timeout=0 | must be positive
                    --max-requests-inflight=0 --max-mutating-requests-inflight=0 | add up
                    --shutdown-delay-duration=-1s | negative
                    --strict-transport-security-directives=max-age | is none of
                    --cors-allowed-origins=example.com | does not pin
                    --cors-allowed-origins=^($ | not a regular expression
                    --external-hostname=https://a.test | is not of the form
                    --logging-format=xml | not one of text, json
                    --requestheader-allowed-names=, | empty value
                    --requestheader-uid-headers=X-Uid | lacks X-Remote-Uid
                    """)
    void aWrongValueIsRefusedWithItsFlag(String flags, String reason) {
        assertThatThrownBy(() -> gatewayWithStore(flags.split(" ")))
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll(flags.substring(0, flags.indexOf('=')), reason);
    }
}
