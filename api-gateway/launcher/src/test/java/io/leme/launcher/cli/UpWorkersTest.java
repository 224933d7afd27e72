package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.fixtures.Promised;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.SampleRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `leme up --workers`, with the requests of kubeadm and kubelets. Nothing dials the address that
/// it advertises.
@Tag("server")
final class UpWorkersTest {
    private static final String SYSTEM = "/api/v1/namespaces/kube-system/";
    private static final String APPS = "/apis/apps/v1/namespaces/kube-system/";
    private static final String NODES = "/api/v1/nodes";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/%s/leases";
    private static final String CSRS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private static final String INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info";
    private static final String CLASSES = "/apis/storage.k8s.io/v1/storageclasses";
    private static final String KUBELET_SIGNER = "kube-apiserver-client-kubelet";

    @TempDir private static Path folder;
    private static InProcessCluster cluster;
    private static RawClient withoutCertificate;
    private static Requester admin;
    private static Requester kubelet;

    private record Requester(RawClient client, List<String> headers) {
        Requester(RawClient client, String... headers) {
            this(client, List.of(headers));
        }

        HttpResponse<String> send(String method, String path, String yaml) throws Exception {
            String type = method.equals("PATCH") ? "strategic-merge-patch+json" : "json";
            String[] all =
                    Stream.concat(
                                    headers.stream(),
                                    Stream.of("Content-Type", "application/" + type))
                            .toArray(String[]::new);
            return client.send(
                    method, path, yaml.isEmpty() ? "" : YamlDocument.strict(yaml).toString(), all);
        }

        String expect(int code, String method, String path, String yaml) throws Exception {
            HttpResponse<String> response = send(method, path, yaml);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
            return response.body();
        }

        String get(String path) throws Exception {
            return expect(200, "GET", path, "");
        }
    }

    @BeforeAll
    static void startBesideAControllerManager() throws Exception {
        cluster = start(folder);
        admin = new Requester(cluster.client());
        kubelet =
                new Requester(
                        cluster.client(),
                        "Impersonate-User",
                        "system:node:a",
                        "Impersonate-Group",
                        "system:nodes");
        withoutCertificate =
                RawClient.withoutCertificate(Files.readString(folder.resolve("kubeconfig")));
        admin.expect(
                201,
                "POST",
                LEASES.formatted("kube-system"),
                "{metadata: {name: kube-controller-manager},"
                        + " spec: {holderIdentity: real, leaseDurationSeconds: 3600}}");
        kubelet.expect(
                201,
                "POST",
                NODES,
                "metadata: {name: a, labels: {simulation.leme.io/node: 'true'}}");
    }

    @AfterAll
    static void stop() {
        withoutCertificate.close();
        cluster.close();
    }

    @Test
    void theTokenOfTheJoinFileGetsANodeItsConfigurationAndCertificate() throws Exception {
        String token = token();
        Requester joining = bearer(token);

        assertThat(cluster.banner())
                .containsSubsequence(
                        folder.resolve("join.yaml").toString(),
                        "kubeadm join --config join.yaml",
                        "expires at 2",
                        "kubeadm token create")
                .doesNotContain(token.substring(7));
        assertThat(Files.getPosixFilePermissions(folder.resolve("join.yaml")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(new Requester(withoutCertificate).get(INFO))
                .contains("jws-kubeconfig-" + token.substring(0, 6), "https://192.0.2.1:");
        assertThat(joining.get(SYSTEM + "configmaps/kubelet-config")).contains("10.96.0.10");
        assertThat(joining.get(SYSTEM + "configmaps/kube-proxy")).contains("10.244.0.0/16");
        joining.expect(403, "GET", SYSTEM + "secrets", "");
        joining.expect(201, "POST", CSRS, csr("first", "a", "system:nodes", KUBELET_SIGNER));
        awaitCertificate("first");
        assertEventually(() -> assertThat(admin.get(NODES + "/a")).contains("10.244.0.0/24"));
    }

    @Test
    void anExpiredTokenIsRefused() throws Exception {

        admin.expect(
                201,
                "POST",
                SYSTEM + "secrets",
                """
                metadata: {name: bootstrap-token-abcdef}
                type: bootstrap.kubernetes.io/token
                stringData: {token-id: abcdef, token-secret: 0123456789abcdef,
                  usage-bootstrap-authentication: 'true'}
                """);
        Requester joining = bearer("abcdef.0123456789abcdef");
        assertEventually(Promised.RULE_CHANGE, () -> joining.get("/api"));

        admin.expect(
                200,
                "PATCH",
                SYSTEM + "secrets/bootstrap-token-abcdef",
                "stringData: {expiration: '2020-01-01T00:00:00Z'}");

        assertEventually(Promised.RULE_CHANGE, () -> joining.expect(401, "GET", "/api", ""));
    }

    @Test
    void aKubeletCannotTakeTheNameOfAnother() throws Exception {
        String leases = LEASES.formatted("kube-node-lease");
        kubelet.expect(403, "POST", NODES, "metadata: {name: b}");
        kubelet.expect(403, "POST", leases, "metadata: {name: b}");
        kubelet.expect(201, "POST", leases, "metadata: {name: a}");
        kubelet.expect(403, "POST", CSRS, csr("other", "b", "system:nodes", KUBELET_SIGNER));
        kubelet.expect(201, "POST", CSRS, csr("rotation", "a", "system:nodes", KUBELET_SIGNER));
        awaitCertificate("rotation");
    }

    @Test
    void aKubeletReadsOnlyTheSecretsOfItsPods() throws Exception {
        for (String node : List.of("b", "a")) {
            admin.expect(201, "POST", SYSTEM + "secrets", "metadata: {name: " + node + "}");
            admin.expect(
                    201,
                    "POST",
                    SYSTEM + "pods",
                    """
                    metadata: {name: %1$s}
                    spec: {nodeName: %1$s, serviceAccountName: coredns,
                      containers: [{name: c, image: i, envFrom: [{secretRef: {name: %1$s}}]}]}
                    """
                            .formatted(node));
        }

        assertEventually(() -> kubelet.get(SYSTEM + "secrets/a"));
        kubelet.expect(403, "GET", SYSTEM + "secrets/b", "");
        kubelet.expect(403, "GET", SYSTEM + "secrets", "");
    }

    @Test
    void noCertificateIsIssuedForSystemMasters() throws Exception {
        Requester joining = bearer(token());
        joining.expect(403, "POST", CSRS, csr("m", "a", "system:masters", "kube-apiserver-client"));
        joining.expect(201, "POST", CSRS, csr("m", "a", "system:masters", KUBELET_SIGNER));

        admin.expect(
                200,
                "PATCH",
                CSRS + "/m/approval",
                "status: {conditions: [{type: Approved, status: 'True'}]}");

        assertEventually(() ->
                assertThat(admin.get(CSRS + "/m"))
                        .contains("SignerValidationFailure")
                        .doesNotContain("\"certificate\""));
    }

    @Test
    void aTokenSecretFollowsTheSigningKey(@TempDir Path other) throws Exception {
        admin.expect(
                201,
                "POST",
                SYSTEM + "secrets",
                """
                metadata: {name: token, annotations: {kubernetes.io/service-account.name: coredns}}
                type: kubernetes.io/service-account-token
                """);
        assertEventually(() -> bearer(storedToken()).get("/api"));
        String old = storedToken();
        IdentityFiles next = UpCertificates.serviceAccounts(KeyFolders.open(other));

        for (Path file : List.of(next.key(), next.certificate())) {
            Files.move(
                    file,
                    folder.resolve("pki").resolve(file.getFileName()),
                    StandardCopyOption.ATOMIC_MOVE);
        }

        assertEventually(() -> assertThat(storedToken()).isNotEqualTo(old));
        assertEventually(() -> bearer(storedToken()).get("/api"));
    }

    private static String storedToken() throws Exception {
        JsonNode secret = YamlDocument.strict(admin.get(SYSTEM + "secrets/token"));
        return new String(secret.requiredAt("/data/token").binaryValue(), StandardCharsets.UTF_8);
    }

    @Test
    void nothingIsSimulated() throws Exception {
        assertThat(admin.get("/apis")).doesNotContain("simulation.leme.io", "metrics.k8s.io");
        assertThat(admin.get(CLASSES)).doesNotContain("standard");
        assertThat(admin.send("GET", NODES + "/a/proxy/healthz", "").body())
                .contains("no preferred addresses");
    }

    @Test
    void aSimulationIsConvertedOnlyWithoutItsNodesAndNeverBack(@TempDir Path data)
            throws Exception {
        new InProcessCluster(data, "--nodes=1").close();
        assertThatThrownBy(() -> start(data)).hasMessageContaining("has simulated nodes");
        try (var plain = new InProcessCluster(data)) {
            assertThat(plain.get(NODES + "/node-1/proxy/healthz")).contains("runs without --nodes");
        }
        new InProcessCluster(data, "--nodes=0").close();

        try (var converted = start(data)) {
            var owner = new Requester(converted.client());
            assertThat(owner.get(CLASSES)).doesNotContain("standard");
            assertThat(owner.get(INFO)).contains("https://192.0.2.1:");
            assertThat(owner.get(SYSTEM + "configmaps/kubelet-config")).contains("10.96.0.10");
            assertThat(owner.get(SYSTEM + "configmaps/kubeadm-config")).contains("10.244.0.0/16");
        }
        assertThatThrownBy(() -> new InProcessCluster(data, "--nodes=1"))
                .hasMessageContaining("has run with --workers");
        assertThat(ParsedFlags.up("--data-dir=" + data).gateway().notices())
                .anyMatch(notice -> notice.contains("no pod is scheduled"));
    }

    @Test
    void aRestartFollowsTheFlagsAndKeepsEdits(@TempDir Path data) throws Exception {
        try (var first = start(data, "--emulated-version=1.36")) {
            var owner = new Requester(first.client());
            assertThat(owner.get(APPS + "daemonsets/kube-proxy")).contains("kube-proxy:v1.36.0");
            owner.expect(200, "DELETE", SYSTEM + "configmaps/coredns", "");
            owner.expect(
                    200,
                    "PATCH",
                    APPS + "deployments/coredns",
                    "spec: {template: {spec: {containers: [{name: coredns, image: my-dns}]}}}");
            owner.expect(
                    200,
                    "PATCH",
                    "/api/v1/namespaces/kube-system",
                    "metadata: {annotations: {simulation.leme.io/time-offset-seconds: '86400'}}");
        }

        try (var second =
                start(
                        data,
                        "--advertise-address=192.0.2.2",
                        "--image-repository=images.test",
                        "--emulated-version=1.37")) {
            var owner = new Requester(second.client());
            owner.expect(404, "GET", SYSTEM + "configmaps/coredns", "");
            assertThat(owner.get(APPS + "deployments/coredns")).contains("\"image\":\"my-dns\"");
            assertThat(owner.get(APPS + "daemonsets/kube-proxy"))
                    .contains("\"image\":\"images.test/kube-proxy:v1.37.0\"");
            assertThat(owner.get(SYSTEM + "configmaps/kubeadm-config")).doesNotContain("v1.36");
            for (String path :
                    List.of(
                            INFO,
                            SYSTEM + "configmaps/kube-proxy",
                            "/api/v1/namespaces/default/endpoints/kubernetes")) {
                assertEventually(() ->
                        assertThat(owner.get(path))
                                .contains("192.0.2.2")
                                .doesNotContain("192.0.2.1"));
            }
            assertThat(PemFiles.certificates(data.resolve("pki/server.crt")).getFirst().toString())
                    .contains("192.0.2.2");
            JsonNode tokens = YamlDocument.strict(owner.get(SYSTEM + "secrets")).path("items");
            assertThat(tokens).hasSize(1);
            assertThat(Instant.parse(tokens.at("/0/metadata/creationTimestamp").asText()))
                    .isBeforeOrEqualTo(Instant.now());
        }
    }

    private static InProcessCluster start(Path data, String... more) throws Exception {
        var flags =
                Stream.of("--workers", "--bind-address=127.0.0.1", "--advertise-address=192.0.2.1");
        return new InProcessCluster(
                data, Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
    }

    private static String token() throws IOException {
        JsonNode discovery =
                YamlDocument.strict(Files.readString(folder.resolve("join.yaml")))
                        .at("/discovery/bootstrapToken");
        assertThat(discovery.path("apiServerEndpoint").asText()).matches("192\\.0\\.2\\.1:\\d+");
        assertThat(discovery.at("/caCertHashes/0").asText()).matches("sha256:[0-9a-f]{64}");
        return discovery.path("token").asText();
    }

    private static Requester bearer(String token) {
        return new Requester(withoutCertificate, "Authorization", "Bearer " + token);
    }

    private static void awaitCertificate(String request) {
        assertEventually(
                () -> assertThat(admin.get(CSRS + "/" + request)).contains("\"certificate\""));
    }

    private static String csr(String name, String node, String group, String signer)
            throws Exception {
        int utf8 = 0x0c;
        var subject = new ByteArrayOutputStream();
        subject.write(SampleRequest.organization(SampleRequest.string(utf8, group)));
        subject.write(SampleRequest.commonName(SampleRequest.string(utf8, "system:node:" + node)));
        String pem = SampleRequest.pem(SampleRequest.signed(subject.toByteArray()));
        return """
        metadata: {name: %s}
        spec: {request: %s, signerName: kubernetes.io/%s, usages: [digital signature, client auth]}
        """
                .formatted(name, SampleRequest.field(pem), signer);
    }
}
