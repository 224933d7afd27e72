package io.leme.testbed.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.pem.PemFile;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiEndpointTest {
    private static final String SERVER = "server: https://127.0.0.1:6443";

    @TempDir private Path directory;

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
                .isEqualTo(new ApiEndpoint.ServerTrust(Optional.empty(), "kubernetes"));
        assertThat(endpoint.headers()).containsEntry("authorization", "Bearer token-b");
        assertThat(endpoint.client()).isEmpty();
    }

    @Test
    void inlineDataIsRead() throws IOException {
        IdentityFiles files = identity();

        ApiEndpoint endpoint =
                read(
                        """
                        server: https://localhost
                            certificate-authority-data: %s\
                        """
                                .formatted(base64("ca.crt")),
                        """
                        client-certificate-data: %s
                            client-key-data: %s\
                        """
                                .formatted(base64("a.crt"), base64("a.key")));

        assertThat(endpoint.trust().authorities())
                .contains(new PemFile(directory.resolve("ca.crt")).certificates());
        assertThat(endpoint.serverName()).isEqualTo("localhost");
        assertThat(endpoint.client()).contains(files.read());
        assertThat(endpoint.port()).isEqualTo(443);
    }

    @Test
    void filesAreRelativeToTheKubeconfig() throws IOException {
        IdentityFiles files = identity();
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

        assertThat(endpoint.client()).contains(files.read());
        assertThat(endpoint.headers()).containsEntry("authorization", "Bearer from the file");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    server: http://127.0.0.1:8080 | token: x                    | https URL
                    tls-server-name: a            | token: x                    | server: Required
                    server: https://127.0.0.1     | exec: {command: aws}        | not exec
                    server: https://127.0.0.1     | client-certificate: a.crt   | the key of the
                    server: https://127.0.0.1     | client-key: a.key           | needs its certificate
                    server: https://127.0.0.1     | client-certificate-data: YQ== | holds no certificate
                    server: https://127.0.0.1     | client-key-data: 'a'        | not Base64
                    server: https://127.0.0.1     | client-key: missing.key     | missing.key does not exist
                    server: [                     | token: x                    | yaml: line
                    """)
    void whatIsWrongIsReportedWithTheFile(String cluster, String user, String problem) {
        var _ = identity();
        assertThatThrownBy(() -> read(cluster, user))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(directory.toString())
                .hasMessageContaining(problem);
    }

    @Test
    void aCertificateAndItsKeyNeedEachOther() {
        var _ = identity();
        assertThatThrownBy(() -> read(SERVER, "client-certificate-data: " + base64("a.crt")))
                .hasMessageContaining("client-key: Required");
        assertThatThrownBy(() -> read(SERVER, "client-key-data: " + base64("a.key")))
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
        return ApiEndpoint.read(Files.writeString(directory.resolve("kubeconfig"), text));
    }

    private IdentityFiles identity() {
        return PkiDirectory.open(directory, Clock.systemUTC(), new SecureRandom())
                .identity("a", CertificateProfile.client("a"));
    }

    private String base64(String file) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(directory.resolve(file)));
    }
}
