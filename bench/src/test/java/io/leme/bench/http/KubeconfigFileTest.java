package io.leme.bench.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeconfigFileTest {
    private static final String SERVER = "server: https://127.0.0.1:6443";

    @TempDir private Path directory;

    private static String authority;
    private static String certificate;
    private static String key;

    @BeforeAll
    static void issue(@TempDir Path folder) throws IOException {
        var keys = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        IdentityFiles client = keys.identity("a", CertificateProfile.client("a"));
        authority = Files.readString(keys.authorityCertificate());
        certificate = Files.readString(client.certificate());
        key = Files.readString(client.key());
    }

    @Test
    void theCurrentContextIsRead() throws IOException {
        ApiEndpoint endpoint =
                read(
                        """
                        current-context: second
                        contexts:
                        - {name: first, context: {cluster: a, user: a}}
                        - {name: second, context: {cluster: b, user: b, namespace: x}}
                        clusters:
                        - {name: a, cluster: {server: "https://a"}}
                        - name: b
                          cluster:
                            server: https://[::1]:6443/prefix/
                            tls-server-name: kubernetes
                            insecure-skip-tls-verify: true
                        users:
                        - {name: a, user: {token: token-a}}
                        - {name: b, user: {token: token-b}}
                        """);

        assertThat(endpoint.name()).isEqualTo("b");
        assertThat(endpoint.url()).isEqualTo(URI.create("https://[::1]:6443/prefix/"));
        assertThat(endpoint.host()).isEqualTo("::1");
        assertThat(endpoint.path("/api")).isEqualTo("/prefix/api");
        assertThat(endpoint.trust())
                .isEqualTo(new ApiEndpoint.ServerTrust(Optional.empty(), "kubernetes", true));
        assertThat(endpoint.token()).contains("token-b");
        assertThat(endpoint.client()).isEmpty();
    }

    @Test
    void inlineDataIsRead() throws IOException {
        ApiEndpoint endpoint =
                read(
                        """
                        server: https://localhost
                            certificate-authority-data: %s\
                        """
                                .formatted(base64(authority)),
                        """
                        client-certificate-data: %s
                            client-key-data: %s\
                        """
                                .formatted(base64(certificate), base64(key)));

        assertThat(endpoint.trust())
                .isEqualTo(new ApiEndpoint.ServerTrust(Optional.of(authority), "localhost", false));
        assertThat(endpoint.client()).contains(new ApiEndpoint.Certificate(certificate, key));
        assertThat(endpoint.port()).isEqualTo(443);
    }

    @Test
    void filesAreRelativeToTheKubeconfig() throws IOException {
        Files.writeString(directory.resolve("a.crt"), certificate);
        Files.writeString(directory.resolve("a.key"), key);
        Files.writeString(directory.resolve("token"), "from the file\n");

        ApiEndpoint endpoint =
                read(
                        SERVER,
                        """
                        client-certificate: a.crt
                            client-key: %s
                            token: inline
                            tokenFile: token\
                        """
                                .formatted(directory.resolve("a.key")));

        assertThat(endpoint.client()).contains(new ApiEndpoint.Certificate(certificate, key));
        assertThat(endpoint.token()).contains("from the file");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    server: http://127.0.0.1:8080 | token: x                    | https URL
                    tls-server-name: a            | token: x                    | server: Required
                    server: https://127.0.0.1     | exec: {command: aws}        | not exec
                    server: https://127.0.0.1     | client-certificate-data: YQ== | holds no certificate
                    server: https://127.0.0.1     | client-key-data: 'a'        | not Base64
                    server: https://127.0.0.1     | client-key: missing.key     | missing.key does not exist
                    server: [                     | token: x                    | yaml: line
                    """)
    void whatIsWrongIsReportedWithTheFile(String cluster, String user, String problem) {
        assertThatThrownBy(() -> read(cluster, user))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(directory.toString())
                .hasMessageContaining(problem);
    }

    @Test
    void aCertificateAndItsKeyNeedEachOther() {
        assertThatThrownBy(() -> read(SERVER, "client-certificate-data: " + base64(certificate)))
                .hasMessageContaining("client-key: Required");
        assertThatThrownBy(() -> read(SERVER, "client-key-data: " + base64(key)))
                .hasMessageContaining("needs its certificate");
    }

    @Test
    void aMissingContextIsNamed() {
        assertThatThrownBy(() -> read("current-context: gone\n"))
                .hasMessageContaining("there is no context \"gone\"");
    }

    private ApiEndpoint read(String cluster, String user) throws IOException {
        return read(
                """
                current-context: only
                contexts:
                - name: only
                  context: {cluster: c, user: u}
                clusters:
                - name: c
                  cluster:
                    %s
                users:
                - name: u
                  user:
                    %s
                """
                        .formatted(cluster, user));
    }

    private ApiEndpoint read(String text) throws IOException {
        return KubeconfigFile.read(Files.writeString(directory.resolve("kubeconfig"), text));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
