package io.leme.launcher.terminal;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.launcher.cli.InProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an undo of a namespace does to its keys. Each test has a namespace of its own.
@Tag("server")
class NamespaceUndoTest {
    private static final String NAMESPACES = "/api/v1/namespaces";

    @TempDir static Path folder;
    @AutoClose private static InProcessCluster cluster;

    private final TestTerminal admin =
            new TestTerminal(folder).with("KUBECONFIG", "leme-data/kubeconfig");

    @BeforeAll
    static void start() throws Exception {
        cluster = new InProcessCluster(folder.resolve("leme-data"));
    }

    @Test
    void aDeletionNamesTheKeysAndNeedsForce() throws Exception {
        long created = create("named");
        admin.output("kv put -n named orders 1000");

        for (String flag : List.of("", " --at " + (created - 1), " --change " + created + ".0")) {
            assertThat(admin.failure("undo ns/named -y" + flag))
                    .contains("keys", "\"orders\"", "--force");
        }
        assertThat(admin.output("kv get -n named orders")).isEqualTo("1000");
    }

    @Test
    void allKeysComeBackAndLeasedOnesStillExpire() throws Exception {
        create("shop");
        for (int i = 0; i < 11; i++) {
            String puts =
                    IntStream.range(100 * i, 100 * i + 100)
                            .mapToObj("{\"put\": {\"key\": \"k%d\", \"value\": \"v\"}}"::formatted)
                            .collect(Collectors.joining(","));
            cluster.client().sendJson("POST", "/txn/shop", "{\"then\": [" + puts + "]}");
        }
        admin.reading(new byte[] {-1, 0}).output("kv put -n shop binary\\xff");
        admin.reading(new byte[1 << 20]).output("kv put -n shop large");
        admin.output("kv put -n shop leased x --ttl 1h");
        String before = contents("shop");
        String lease = leaseOf("shop/leased");
        admin.output("undo ns/shop -y --force");
        awaitGone("shop");

        TestTerminal.Printed undo = admin.run("undo ns/shop -y");

        assertThat(undo.code()).as(undo.err()).isZero();
        assertThat(undo.err()).contains("keys of revision");
        assertThat(undo.out()).contains("1103 restored");
        assertThat(contents("shop").equals(before)).isTrue();
        assertThat(leaseOf("shop/leased")).isNotEqualTo(lease);
        assertThat(cluster.client().get("/leases/shop/" + leaseOf("shop/leased")).body())
                .contains("\"ttl\":3600");
    }

    @Test
    void anUndoWithoutTheRightToOldKeysFailsAndCanBeContinued() throws Exception {
        create("part");
        admin.output("kv put -n part a old");
        String then = admin.output("kv put -n part b old").replaceAll("\\D", "");
        cluster.client().sendJson("DELETE", NAMESPACES + "/part", "{}");
        awaitGone("part");
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        cluster.client()
                .create(
                        rbac + "clusterroles",
                        """
                        {"metadata": {"name": "ann"}, "rules": [
                         {"apiGroups": ["", "history.leme.io"], "resources": ["*"], "verbs": ["*"]},
                         {"apiGroups": ["kv.leme.io"], "resources": ["keys"], "verbs": ["update"]}]}
                        """);
        cluster.client()
                .create(
                        rbac + "clusterrolebindings",
                        """
                        {"metadata": {"name": "ann"},
                         "roleRef": {"kind": "ClusterRole", "name": "ann"},
                         "subjects": [{"kind": "User", "name": "ann"}]}
                        """);
        String undo = "undo namespace/part --at " + then;
        assertEventually(() -> admin.output(undo + " --dry-run --as ann"));

        assertThat(admin.failure(undo + " -y --as ann"))
                .contains("incomplete", "cannot list", undo + " --force");
        admin.output("kv put -n part b new");
        assertThat(admin.failure(undo + " -y")).contains("another tenant");
        assertThat(admin.output(undo + " -y --force")).contains("1 restored, 1 existed");

        assertThat(admin.output("kv get -n part a")).isEqualTo("old");
        assertThat(admin.output("kv get -n part b")).isEqualTo("new");
    }

    private static long create(String name) throws Exception {
        String created =
                cluster.client()
                        .sendJson("POST", NAMESPACES, "{\"metadata\":{\"name\":\"" + name + "\"}}")
                        .body();
        return new JsonMapper().readTree(created).at("/metadata/resourceVersion").asLong();
    }

    private static void awaitGone(String name) {
        assertEventually(() ->
                assertThat(cluster.client().get(NAMESPACES + "/" + name).statusCode())
                        .isEqualTo(404));
    }

    /// The keys and values, without revisions and leases.
    private static String contents(String namespace) throws Exception {
        return cluster.client()
                .get("/kv/" + namespace + "/")
                .body()
                .replaceAll("\"(\\w+evision|lease)\":[^,}]+", "");
    }

    private static String leaseOf(String path) throws Exception {
        return cluster.client().get("/kv/" + path).headers().firstValue("leme-lease").orElseThrow();
    }
}
