package io.leme.gateway.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EgressSelectorFileTest {
    private static final String BETA = "apiserver.k8s.io/v1beta1";
    private static final String DIRECT = "connection: {proxyProtocol: Direct}";
    private static final String GRPC =
            "connection: {proxyProtocol: GRPC, transport: {uds: {udsName: a}}}";

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {BETA, "apiserver.k8s.io/v1alpha1"})
    void masterIsTheControlPlane(String version) throws IOException {
        EgressSelector selector =
                read(version, "master, " + GRPC, "Cluster, " + DIRECT, "etcd, " + DIRECT);

        assertThat(selector.selections()).containsOnlyKeys("controlplane", "cluster", "etcd");
        assertThat(selector.controlPlane()).isPresent();
        assertThat(selector.cluster()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"etcd, only Direct for etcd", "master, Duplicate value", "a, Unsupported value"})
    void aSelectionIsNeverIgnored(String name, String error) {
        assertThatThrownBy(() -> read(BETA, "controlplane, " + DIRECT, name + ", " + GRPC))
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    grpc | null | Unsupported value
                    Direct | {} | should be absent
                    GRPC | null | transport must be set for GRPC
                    GRPC | {tcp: {url: "http://a"}} | UDS must be set with GRPC
                    GRPC | {uds: {}} | UDSName should be present
                    GRPC | {uds: {udsName: "@a"}} | abstract sockets
                    GRPC | {uds: {udsName: a, b: c}} | unknown field
                    HTTPConnect | {} | One of TCP or UDS
                    HTTPConnect | {tcp: {}, uds: {udsName: a}} | cannot both be set
                    HTTPConnect | {tcp: {url: a}} | supported connection protocols
                    HTTPConnect | {tcp: {url: "http://a:b"}} | tcp.url
                    HTTPConnect | {tcp: {url: "http://a", tlsConfig: {}}} | should not be present
                    HTTPConnect | {tcp: {url: "https://a"}} | TLSConfig must be present
                    HTTPConnect | {tcp: {url: "https://a", tlsConfig: {}}} | requires clientKey
                    HTTPConnect | {tcp: {url: "https://a", tlsConfig: {caBundle: a}}} | not exist
                    """)
    void anInvalidConnectionIsRefused(String protocol, String transport, String error) {
        String selection =
                "cluster, connection: {proxyProtocol: %s, transport: %s}"
                        .formatted(protocol, transport);

        assertThatThrownBy(() -> read(BETA, selection))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll("line 4", error);
    }

    @Test
    void aWebhookCannotHaveASecondProxy() throws IOException {
        Optional<EgressProxy> egress = read(BETA, "controlplane, " + GRPC).controlPlane();
        Path file =
                Files.writeString(
                        folder.resolve("kubeconfig"),
                        """
                        current-context: a
                        clusters: [{name: a, cluster: {server: "https://a", proxy-url: "http://b"}}]
                        users: [{name: a, user: {}}]
                        contexts: [{name: a, context: {cluster: a, user: a}}]
                        """);

        assertThatThrownBy(() -> WebhookKubeconfig.read(file, egress))
                .hasMessageContaining("proxy-url: Forbidden");
    }

    private EgressSelector read(String version, String... selections) throws IOException {
        String text =
                "apiVersion: %s\nkind: EgressSelectorConfiguration\negressSelections:\n- {name: %s}"
                        .formatted(version, String.join("}\n- {name: ", selections));
        return EgressSelectorFile.read(
                Files.writeString(folder.resolve("egress"), text), DialObserver.NONE);
    }
}
