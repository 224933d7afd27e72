package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.kv.ByteSequence;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Eventually;
import io.leme.launcher.process.RawClient;
import io.leme.testbed.cluster.ServerPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `leme up --from`, with the backup of a cluster that has work for controllers and names servers.
@Tag("server")
class BackupTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String LOG = "/api/v1/namespaces/default/pods/a/log";
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    private static final String MAY_DELETE =
"""
{"spec": {"resourceAttributes": {"verb": "delete", "resource": "pods"}}}
""";

    private static final String HISTORY = "/apis/history.leme.io/v1alpha1";
    private static final String ORPHAN_LOG =
            HISTORY + "/changes?fieldSelector=object.name%3Dorphan";
    private static final String SINCE_OLDEST =
            """
            {"apiVersion": "history.leme.io/v1alpha1", "kind": "Comparison",
              "spec": {"from": "oldest"}}
            """;

    @TempDir static Path folder;
    private static Path backup;
    private static long revision;

    /// Stands for the webhooks and the kubelet. It is open only while backups are served.
    private static int port;

    @AutoClose private final Closer closer = new Closer();

    @BeforeAll
    static void save() throws Exception {
        port = ServerPorts.next();
        backup = folder.resolve("cluster.db");
        try (var store = new TestStore(folder.resolve("store"))) {
            try (var gateway =
                    new ConfiguredGateway(
                            folder.resolve("gateway"),
                            store.endpoint(),
                            "--controllers=-garbagecollector",
                            "--disable-admission-plugins=ServiceAccount")) {
                fill(gateway);
            }
            revision = store.client().kv().get(ByteSequence.utf8("a")).revision();
            store.saveSnapshot(backup);
        }
    }

    private static void fill(ConfiguredGateway gateway) throws Exception {
        gateway.create(
                "/api/v1/nodes",
                """
                {"metadata": {"name": "a"}, "status": {
                  "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
                  "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}
                """
                        .formatted(port));
        gateway.create(
                "/api/v1/namespaces/default/pods",
                """
                {"metadata": {"name": "a"},
                  "spec": {"nodeName": "a", "containers": [{"name": "a", "image": "a"}]}}
                """);
        gateway.create(
                MAPS,
                """
                {"metadata": {"name": "orphan", "ownerReferences": [
                  {"apiVersion": "v1", "kind": "Secret", "name": "gone", "uid": "1"}]}}
                """);
        gateway.create(
                DEFINITIONS,
                """
                {"metadata": {"name": "widgets.example.com"}, "spec": {
                  "group": "example.com", "scope": "Cluster",
                  "names": {"plural": "widgets", "kind": "Widget"},
                  "conversion": {"strategy": "Webhook", "webhook": {
                    "conversionReviewVersions": ["v1"],
                    "clientConfig": {"url": "https://127.0.0.1:%d/"}}},
                  "versions": [
                    {"name": "v1", "served": true, "storage": true,
                      "schema": {"openAPIV3Schema": {"type": "object"}}},
                    {"name": "v2", "served": true, "storage": false,
                      "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
                """
                        .formatted(port));
        gateway.create(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                """
                {"metadata": {"name": "all"}, "webhooks": [{
                  "name": "all.example.com", "sideEffects": "None", "timeoutSeconds": 1,
                  "admissionReviewVersions": ["v1"],
                  "clientConfig": {"url": "https://127.0.0.1:%d/"},
                  "rules": [{"operations": ["*"], "apiGroups": [""], "apiVersions": ["*"],
                    "resources": ["configmaps"]}]}]}
                """
                        .formatted(port));
    }

    @Test
    void nothingInABackupActsAlsoAtALaterStart() throws Exception {
        byte[] before = Files.readAllBytes(backup);
        Path data = folder.resolve("copy");
        try (var webhooks = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            try (var first = new Closer()) {
                RawClient client = up(first, data, "--from=" + backup, "--read-only");

                assertThat(client.get(MAPS).body())
                        .contains("\"orphan\"", "\"resourceVersion\":\"" + revision + "\"");
                assertThat(client.get("/apis/example.com/v1/widgets").statusCode()).isEqualTo(200);
                assertThat(client.get("/apis/example.com/v2/widgets").statusCode()).isEqualTo(404);
                assertThat(client.sendJson("DELETE", MAPS + "/orphan", "").body())
                        .contains("the gateway is read-only", "403");
                assertThat(client.get(LOG).body()).contains("connects to no server");
                assertThat(client.sendJson("POST", REVIEWS, MAY_DELETE).body())
                        .contains("\"allowed\":true");
                assertThat(client.get(ORPHAN_LOG).body()).contains("\"user\":\"leme-admin\"");
                assertThat(client.sendJson("POST", HISTORY + "/comparisons", SINCE_OLDEST).body())
                        .contains("\"orphan\"");
            }

            RawClient client = up(closer, data);

            assertThat(client.sendJson("POST", MAPS, "{\"metadata\": {\"name\": \"new\"}}").body())
                    .contains("\"resourceVersion\":\"" + (revision + 1) + "\"");
            assertThat(client.get(MAPS + "/orphan").statusCode()).isEqualTo(200);
            webhooks.setSoTimeout(1);
            assertThatThrownBy(webhooks::accept).isInstanceOf(SocketTimeoutException.class);
        }
        assertThat(backup).hasBinaryContent(before);
        closer.close();
        assertThatThrownBy(() -> up(new Closer(), data, "--from=" + backup))
                .hasMessageContaining("has a store already");
    }

    @Test
    void flagsLetControllersRunAndWebhooksBeCalled() throws Exception {
        RawClient client =
                up(
                        closer,
                        folder.resolve("active"),
                        "--from=" + backup,
                        "--call-servers",
                        "--controllers=*");

        assertThat(client.sendJson("POST", MAPS, "{\"metadata\": {\"name\": \"new\"}}").body())
                .contains("failed calling webhook");
        client.sendJson(
                "DELETE",
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/all",
                "");
        Eventually.assertEventually(
                () -> assertThat(client.get(MAPS + "/orphan").statusCode()).isEqualTo(404));
    }

    @Test
    void aReadOnlyGatewayAsksTheKubeletForLogs() throws Exception {
        RawClient client =
                up(
                        closer,
                        folder.resolve("logs"),
                        "--from=" + backup,
                        "--call-servers",
                        "--read-only");

        assertThat(client.get(LOG).body()).contains("127.0.0.1:" + port);
    }

    @Test
    void aBackupThatWasCutShortLeavesNoStore() throws Exception {
        byte[] whole = Files.readAllBytes(backup);
        Path cut = Files.write(folder.resolve("cut.db"), Arrays.copyOf(whole, whole.length - 100));
        Path data = folder.resolve("cut");

        assertThatThrownBy(() -> up(closer, data, "--from=" + cut))
                .hasMessageContainingAll("--from: " + cut, "cut short");
        assertThat(data).isDirectoryNotContaining("regex:.*/(store|from-backup).*");
    }

    private static RawClient up(Closer closer, Path data, String... flags) throws Exception {
        return closer.add(new InProcessCluster(data, flags)).client();
    }
}
