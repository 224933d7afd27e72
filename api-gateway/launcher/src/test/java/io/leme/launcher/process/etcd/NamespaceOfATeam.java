package io.leme.launcher.process.etcd;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.launcher.cli.InProcessCluster;
import io.leme.launcher.process.RawClient;
import io.leme.testbed.cluster.ServerPorts;
import java.net.http.HttpResponse;
import java.nio.file.Path;

/// `leme up` with a namespace, whose service account has the role `edit`.
final class NamespaceOfATeam implements AutoCloseable {
    static final String NAME = "team";

    private final int storePort = ServerPorts.next();
    private final Path data;
    private final InProcessCluster cluster;
    private final String token;

    NamespaceOfATeam(Path data) throws Exception {
        this.data = data;
        this.cluster = new InProcessCluster(data, "--client-port=" + storePort);
        try {
            this.token = createEditor(cluster.client());
        } catch (Exception | AssertionError failure) {
            cluster.close();
            throw failure;
        }
    }

    private static String createEditor(RawClient admin) throws Exception {
        String accounts = "/api/v1/namespaces/team/serviceaccounts";
        admin.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"team\"}}");
        admin.create(accounts, "{\"metadata\":{\"name\":\"app\"}}");
        admin.create(
                "/apis/rbac.authorization.k8s.io/v1/namespaces/team/rolebindings",
                """
                {"metadata":{"name":"app"},"roleRef":{"kind":"ClusterRole","name":"edit"},
                 "subjects":[{"kind":"ServiceAccount","name":"app","namespace":"team"}]}
                """);
        String user = "system:serviceaccount:team:app";
        assertEventually(() ->
                assertThat(admin.get("/kv/team/?prefix=", "Impersonate-User", user).statusCode())
                        .isEqualTo(200));
        String issued = admin.sendJson("POST", accounts + "/app/token", "{\"spec\":{}}").body();
        return new ObjectMapper().readTree(issued).requiredAt("/status/token").asText();
    }

    String gatewayUrl() {
        return cluster.client().url();
    }

    String storeUrl() {
        return "https://127.0.0.1:" + storePort;
    }

    /// Of the service account.
    String token() {
        return token;
    }

    /// A file of the cluster's keys, such as `ca.crt`.
    Path pki(String name) {
        return data.resolve("pki").resolve(name);
    }

    /// Reads a key over REST, which shows in which namespace a client has put it.
    HttpResponse<String> read(String namespace, String key) throws Exception {
        return cluster.client().get("/kv/" + namespace + "/" + key);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
