package io.leme.gateway.http.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import io.leme.gateway.config.CipherSuite;
import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.KeyExchange;
import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.config.TlsPolicy;
import io.leme.gateway.http.Reply;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsHandshakeTest {
    private static final String CBC = "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA";
    private static final String GCM = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

    @TempDir static Path folder;

    @Test
    void onlyTheNamedSuitesOfTls12AreAcceptedAndAllOfTls13() throws Exception {
        try (TestPort port =
                open(
                        new TlsPolicy(List.of(CipherSuite.valueOf(CBC)), List.of(), false),
                        Map.of())) {
            assertThat(port.handshake(tls12(GCM, CBC)))
                    .isEqualTo(new TestPort.Agreed("TLSv1.2", CBC, "http/1.1", "CN=standard"));
            assertThatThrownBy(() -> port.handshake(tls12(GCM))).isInstanceOf(IOException.class);
            assertThat(port.handshake(_ -> {}).version()).isEqualTo("TLSv1.3");
        }
    }

    @Test
    void aPolicyMayAskForTls13AndForCertainKeyExchanges() throws Exception {
        try (TestPort port =
                open(
                        new TlsPolicy(
                                List.of(),
                                List.of(KeyExchange.P384, KeyExchange.X25519_MLKEM768),
                                true),
                        Map.of())) {
            assertThat(port.handshake(groups("x25519", "secp384r1")).protocol()).isEqualTo("h2");
            assertThatThrownBy(() -> port.handshake(groups("x25519", "secp256r1")))
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> port.handshake(tls12(GCM))).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aClientGetsTheCertificateForTheNameOrTheAddressThatItAsksFor() throws Exception {
        Map<String, Identity> byName =
                Map.of(
                        "api.example.com",
                        TestPort.identity(folder, "exact"),
                        "*.example.com",
                        TestPort.identity(folder, "wildcard"),
                        "127.0.0.1",
                        TestPort.identity(folder, "address"));
        try (TestPort port = open(TlsPolicy.STANDARD, byName);
                var client = TestPort.client()) {
            assertThat(subject(port, "API.example.com")).isEqualTo("CN=exact");
            assertThat(subject(port, "www.example.com")).isEqualTo("CN=wildcard");
            assertThat(subject(port, "a.b.example.com")).isEqualTo("CN=standard");
            assertThat(subject(port, "example.com")).isEqualTo("CN=standard");
            assertThat(port.handshake(_ -> {}).subject()).isEqualTo("CN=address");
            assertThat(client.send(port.get("/"), HttpResponse.BodyHandlers.ofString()).body())
                    .isEqualTo("fine");
            assertThatThrownBy(() -> port.handshake(tls12(CBC))).isInstanceOf(IOException.class);
        }
    }

    private static String subject(TestPort port, String name) throws Exception {
        return port.handshake(offer -> offer.setServerNames(List.of(new SNIHostName(name))))
                .subject();
    }

    private static Consumer<SSLParameters> tls12(String... suites) {
        return offer -> {
            offer.setProtocols(new String[] {"TLSv1.2"});
            offer.setCipherSuites(suites);
        };
    }

    private static Consumer<SSLParameters> groups(String... names) {
        return offer -> offer.setNamedGroups(names);
    }

    private static TestPort open(TlsPolicy policy, Map<String, Identity> byName)
            throws IOException {
        return TestPort.open(
                TestPort.tls(folder, byName),
                new ConnectionSettings(policy, List.of(), 10, 0, false, false),
                ShutdownSettings.AT_ONCE,
                _ -> Reply.text(200, "fine"));
    }
}
