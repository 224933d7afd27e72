package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.StoreCommands;
import io.leme.fixtures.Eventually;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.terminal.TestTerminal;
import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.Catalog;
import io.leme.store.cli.snapshot.SnapshotCommands;
import io.leme.testbed.cluster.ServerPorts;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `leme up --follow` on a store into which the test writes objects as an API server would.
@Tag("server")
final class UpFollowTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir private Path folder;

    @Test
    void showsAndArchivesItsSourceThroughAnOutageAndANewSnapshot() throws Exception {
        int port = ServerPorts.next();
        String follow = "--follow=127.0.0.1:" + port;
        Path data = folder.resolve("view");
        String archive = "--archive-url=" + folder.resolve("archive");
        Path keys = Files.writeString(folder.resolve("key"), "A".repeat(43));
        String key = "--archive-key-file=" + keys;
        var terminal = new TestTerminal(folder).with("KUBECONFIG", data.resolve("kubeconfig"));
        try (var source = source("first", port)) {
            putMap(source, "map", "red", "helm");
            bindAnonymous(source);
            try (var view = new InProcessCluster(data, follow, archive, key)) {
                awaitTimelines(1);
                putMap(source, "map", "green", "kubectl-edit");
                Eventually.assertEventually(() -> assertThat(view.get(MAPS)).contains("green"));
                assertThat(terminal.output("log cm/map"))
                        .containsSubsequence(
                                "5.0  Modified",
                                "(kubectl-edit)",
                                "red -> green",
                                "--:--:--  2.0  Added",
                                "(helm)");
                assertThat(terminal.output("get cm/map --at 2 -o json")).contains("red");
                assertThat(view.client().sendJson("DELETE", MAPS + "/map", "").body())
                        .contains("Forbidden", "the gateway is read-only");
                assertThat(view.get("/api/v1/namespaces/default/pods/web/log"))
                        .contains("connects to no server");
                String kubeconfig = Files.readString(data.resolve("kubeconfig"));
                try (var anonymous = RawClient.withoutCertificate(kubeconfig)) {
                    assertThat(anonymous.get(MAPS).statusCode()).isEqualTo(401);
                }
            }
        }
        assertThatThrownBy(() -> new InProcessCluster(data))
                .hasMessageContaining("start it with --follow=http://127.0.0.1:" + port);
        try (var view =
                new InProcessCluster(data, follow, archive, key, "--follow-accept-any-source")) {
            assertThat(view.get("/readyz")).isEqualTo("ok");
            assertThat(view.client().get(MAPS).headers().allValues("Warning"))
                    .anyMatch(warning -> warning.contains("behind its source"));
            assertThat(view.get(MAPS)).contains("green");
            replaceSource(view, port);
        }
        assertRestores(archive, key, follow);
    }

    private void assertRestores(String archive, String key, String follow) throws Exception {
        assertThat(snapshot("verify", archive, key)).isZero();
        Path restored = folder.resolve("restored");
        assertThat(
                        snapshot(
                                "restore",
                                archive,
                                key,
                                "--at-revision=5",
                                "--up-data-dir=" + restored))
                .isZero();
        assertThatThrownBy(() -> new InProcessCluster(restored, follow))
                .hasMessageContaining("holds other data");
        try (var cluster = new InProcessCluster(restored)) {
            assertThat(cluster.get(MAPS)).contains("green");
            assertThat(cluster.client().sendJson("DELETE", MAPS + "/map", "").statusCode())
                    .isEqualTo(200);
        }
    }

    /// The new source is at an earlier revision.
    private void replaceSource(InProcessCluster view, int port) throws Exception {
        var request =
                HttpRequest.newBuilder(
                                URI.create(
                                        view.client().url() + MAPS + "?watch=1&resourceVersion=5"))
                        .build();
        try (Stream<String> events =
                        view.client()
                                .http()
                                .send(request, HttpResponse.BodyHandlers.ofLines())
                                .body();
                var source = source("second", port)) {
            putMap(source, "other", "blue", "helm");
            assertThat(events.toList()).singleElement().asString().contains("Expired");
            Eventually.assertEventually(() ->
                    assertThat(view.get(MAPS + "?resourceVersion=0"))
                            .contains("blue")
                            .doesNotContain("green"));
            awaitTimelines(2);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--follow=a:1 --nodes=1, --follow and --nodes exclude",
        "--follow=a:1 --from=., --follow and --from exclude",
        "--follow=a:1 --controllers=*, --follow and --controllers exclude",
        "--follow=a:1 --simulation-api, --follow and --simulation-api exclude",
        "--follow=a:1 --encrypt-secrets, --follow and --encrypt-secrets exclude",
        "--follow=a:1 --read-only=false, --follow and --read-only=false exclude",
        "--follow=a:1 --history-retention=1GiB, only a time",
        "--follow=, --follow needs the client URLs",
        "--follow-user=root, --follow-user needs --follow"
    })
    void contradictingFlagsAreRefused(String flags, String problem) {
        assertThatThrownBy(() -> ParsedFlags.up(flags.split(" "))).hasMessageContaining(problem);
    }

    private TestStore source(String name, int port) throws Exception {
        return new TestStore(folder.resolve(name), "--listen-client-urls=http://127.0.0.1:" + port);
    }

    private void awaitTimelines(int count) {
        var catalog = new Catalog(new FolderBucket(folder.resolve("archive")));
        Eventually.assertEventually(() -> {
            assertThat(catalog.timelines()).hasSize(count);
            assertThat(catalog.heads(catalog.timelines().getLast())).isNotEmpty();
        });
    }

    private static int snapshot(String... words) {
        return SnapshotCommands.run(StoreCommands.SNAPSHOT, List.of(words));
    }

    private static void putMap(TestStore store, String name, String color, String manager) {
        put(
                store,
                "configmaps/default/" + name,
                """
                {"apiVersion": "v1", "kind": "ConfigMap", "data": {"color": "%s"},
                 "metadata": {"name": "%s", "namespace": "default",
                              "managedFields": [{"manager": "%s", "operation": "Update"}]}}
                """
                        .formatted(color, name, manager));
    }

    private static void bindAnonymous(TestStore store) {
        String role =
                """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole",
                 "metadata": {"name": "all"},
                 "rules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]}
                """;
        String binding =
                """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
                 "metadata": {"name": "all"}, "roleRef": {"kind": "ClusterRole", "name": "all"},
                 "subjects": [{"kind": "User", "name": "system:anonymous"}]}
                """;
        put(store, "clusterroles/all", role);
        put(store, "clusterrolebindings/all", binding);
    }

    private static void put(TestStore store, String key, String json) {
        store.client().kv().put(ByteSequence.utf8("/registry/" + key), ByteSequence.utf8(json));
    }
}
