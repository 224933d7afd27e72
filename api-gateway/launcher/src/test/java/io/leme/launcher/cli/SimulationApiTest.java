package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.process.RawClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who is served the group `simulation.leme.io`.
class SimulationApiTest {
    private static final String RULES = "/apis/simulation.leme.io/v1alpha1/faultrules";
    private static final String RULE =
            """
            {"metadata": {"name": "a"},
             "spec": {"match": {"users": ["eve"]}, "fault": "InternalError"}}
            """;
    private static final String EVE_IS_ADMIN =
            """
            {"metadata": {"name": "eve"}, "subjects": [{"kind": "User", "name": "eve"}],
             "roleRef": {"kind": "ClusterRole", "name": "admin"}}
            """;

    @ParameterizedTest
    @CsvSource({"--in-memory, false", "--simulation-api, true", "--nodes=0, true"})
    void theGroupIsServedOnlyOnRequest(String flag, boolean served) {
        var start = ParsedFlags.up(flag);

        assertThat(start.simulationApi()).isEqualTo(served);
    }

    @Test
    @Tag("server")
    void onlyAClusterAdministratorMakesRules(@TempDir Path data) throws Exception {
        try (var cluster = new InProcessCluster(data, "--simulation-api")) {
            RawClient client = cluster.client();
            String bindings = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";
            String[] eve = {"Impersonate-User", "eve"};
            client.create(bindings, EVE_IS_ADMIN);
            Eventually.assertEventually(
                    Promised.RULE_CHANGE,
                    () -> assertThat(client.get("/api/v1/pods", eve).statusCode()).isEqualTo(200));

            assertThat(client.sendJson("POST", RULES, RULE, eve).statusCode()).isEqualTo(403);
            client.create(RULES, RULE);

            assertThat(client.get("/api/v1/pods", eve).statusCode()).isEqualTo(500);
            assertThat(client.get("/readyz", eve).statusCode()).isEqualTo(200);
            assertThat(client.get("/apis", eve).body()).contains("simulation.leme.io");
        }
    }
}
