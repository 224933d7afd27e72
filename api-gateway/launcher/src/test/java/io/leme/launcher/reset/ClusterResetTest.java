package io.leme.launcher.reset;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.reset.ResetApi.GROUP;
import static io.leme.launcher.reset.ResetApi.named;
import static io.leme.launcher.reset.ResetWorkloads.APPS;
import static io.leme.launcher.reset.ResetWorkloads.CORE;
import static io.leme.launcher.reset.ResetWorkloads.DEFINITIONS;
import static io.leme.launcher.reset.ResetWorkloads.WIDGETS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.launcher.cli.InProcessCluster;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Resets of a simulated cluster whose secrets are encrypted. The system property `reset.seeds`
/// sets the number of random rounds.
@Tag("server")
class ClusterResetTest {
    private static final String BASE = "base";

    @TempDir static Path folder;
    @AutoClose private static InProcessCluster cluster;
    private static ResetApi api;
    private static Map<String, JsonNode> saved;

    @BeforeAll
    static void save() throws Exception {
        cluster = new InProcessCluster(folder, "--nodes=3", "--encrypt-secrets");
        api = new ResetApi(cluster.client());
        ResetWorkloads.install(api);
        assertEventually(() -> {
            assertThat(api.get(CORE + "pods?fieldSelector=status.phase=Running").path("items"))
                    .hasSize(7);
            assertThat(api.get(CORE + "resourcequotas/q").at("/status/used/secrets").asText())
                    .isEqualTo("1");
        });
        api.save(BASE);
        saved = api.objects();
    }

    @BeforeEach
    void reset() throws Exception {
        api.reset(BASE);
    }

    @Test
    void randomChangesAreUndoneWhileControllersAreAtWork() throws Exception {
        List<String> paths =
                saved.keySet().stream().filter(path -> path.contains("/shop/")).toList();
        for (int seed = 1; seed <= Integer.getInteger("reset.seeds", 2); seed++) {
            var random = new Random(seed);
            for (int left = 3 + random.nextInt(10); left > 0; left--) {
                ResetWorkloads.change(api, paths, random);
                if (random.nextInt(6) == 0) {
                    api.get(CORE + "pods");
                }
            }
            api.reset(BASE);
            if (seed % 2 == 1) {
                assertSaved("at once, with the seed " + seed);
            }
            api.awaitIdle();
            assertSaved("at rest, with the seed " + seed);
        }
    }

    private static void assertSaved(String when) throws Exception {
        Map<String, JsonNode> present = api.objects();
        Map<String, JsonNode> missing = new TreeMap<>(saved);
        missing.entrySet().removeAll(present.entrySet());
        present.entrySet().removeAll(saved.entrySet());
        assertThat(present).as("the objects that differ " + when).isEqualTo(missing);
    }

    @Test
    void watchesEndAndCannotResumeFromBeforeTheReset() throws Exception {
        String maps = CORE + "configmaps";
        long before = version(api.get(maps));
        var watch = watchFrom(maps, before);
        HttpResponse<Stream<String>> open =
                cluster.client().http().send(watch.build(), HttpResponse.BodyHandlers.ofLines());

        assertThat(api.reset(BASE)).isGreaterThan(before);

        assertThat(open.body()).singleElement().asString().contains("ERROR", "\"code\":410");
        assertThat(api.send("GET", maps + "?watch=1&resourceVersion=" + before, "").body())
                .contains("\"code\":410");
        long listed = version(api.get(maps + "?resourceVersion=0"));
        api.create(maps, "metadata: {name: later}");
        var resumed = watchFrom(maps, listed);
        try (Stream<String> events =
                cluster.client()
                        .http()
                        .send(resumed.build(), HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            assertThat(events.findFirst().orElseThrow()).contains("ADDED", "later");
        }
    }

    @Test
    void keysComeBackWithTheirLeasesAndLaterOnesEnd() throws Exception {
        String keys = "/kv/default/";
        api.send("PUT", keys + "plain", "saved");
        api.send("PUT", keys + "leased?ttl=1h", "saved");
        JsonNode leases = api.get("/leases/default");
        api.save("keys");
        api.send("DELETE", keys + "leased", "");
        api.send("PUT", keys + "plain?ttl=1h", "saved");
        api.send("PUT", keys + "later?ttl=1h", "new");

        api.reset("keys");

        api.send("DELETE", GROUP + "clustersnapshots/keys", "");
        JsonNode restored = api.get(keys);
        assertThat(restored.findValuesAsText("key")).containsExactly("leased", "plain");
        assertThat(restored.findValues("lease")).isEqualTo(leases.findValues("lease")).hasSize(1);
        assertThat(api.get("/leases/default")).isEqualTo(leases);
        String lease = "/leases/default/" + leases.findValue("lease").asText();
        assertThat(api.get(lease).findValuesAsText("key")).containsExactly("leased");
        api.reset(BASE);
        assertThat(api.get(keys).path("items")).isEmpty();
        assertThat(api.get("/leases/default").path("items")).isEmpty();
    }

    private static long version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asLong();
    }

    private static HttpRequest.Builder watchFrom(String path, long version) {
        return HttpRequest.newBuilder(
                URI.create(cluster.client().url() + path + "?watch=1&resourceVersion=" + version));
    }

    @Test
    void definitionsRolesAndWebhooksAreInForceWhenTheResetReturns() throws Exception {
        String gadgets = "/apis/example.com/v1/gadgets";
        api.create(DEFINITIONS, ResetWorkloads.definition("gadgets", "Gadget"));
        api.send("DELETE", DEFINITIONS + "/widgets.example.com", "");
        api.create(
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                """
                metadata: {name: ann}
                roleRef: {kind: ClusterRole, name: view}
                subjects: [{kind: User, name: ann}]
                """);
        api.create(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                """
                metadata: {name: all}
                webhooks:
                - name: all.example.com
                  sideEffects: None
                  admissionReviewVersions: [v1]
                  clientConfig: {service: {namespace: shop, name: absent}}
                  rules:
                  - {operations: [CREATE], apiGroups: [''], apiVersions: [v1],
                     resources: [configmaps]}
                """);
        api.awaitIdle();
        assertThat(codes(gadgets)).containsExactly(200, 404, 200, 500);

        api.reset(BASE);

        assertThat(codes(gadgets)).containsExactly(404, 200, 403, 201);
    }

    private static List<Integer> codes(String gadgets) throws Exception {
        return Stream.of(
                        api.send("GET", gadgets, ""),
                        api.send("GET", WIDGETS + "/w", ""),
                        api.send("GET", CORE + "pods", "", "Impersonate-User", "ann"),
                        api.send("POST", CORE + "configmaps", "metadata: {name: a}"))
                .map(HttpResponse::statusCode)
                .toList();
    }

    @Test
    void portsAndQuotasAreAsSavedAndControllersGoOn() throws Exception {
        api.send("DELETE", CORE + "services/web", "");
        api.create(CORE + "services", ResetWorkloads.service("other", 30081));
        api.create(CORE + "secrets", "metadata: {name: second}");

        api.reset(BASE);

        assertThat(api.send("POST", CORE + "services", ResetWorkloads.service("a", 30080)).body())
                .contains("already allocated");
        api.create(CORE + "services", ResetWorkloads.service("b", 30081));
        api.create(CORE + "secrets", "metadata: {name: third}");
        assertThat(api.send("POST", CORE + "secrets", "metadata: {name: fourth}").body())
                .contains("exceeded quota");
        api.patch(APPS + "deployments/web", "{'spec': {'replicas': 4}}");
        assertEventually(() ->
                assertThat(
                                api.get(APPS + "deployments/web")
                                        .at("/status/availableReplicas")
                                        .asInt())
                        .isEqualTo(4));
    }

    @Test
    void snapshotsAreIndependentOfEachOther() throws Exception {
        String uid =
                api.create(CORE + "configmaps", "metadata: {name: a}").at("/metadata/uid").asText();
        api.save("second");

        api.reset(BASE);
        assertThat(api.send("GET", CORE + "configmaps/a", "").statusCode()).isEqualTo(404);
        api.create(CORE + "configmaps", "metadata: {name: a}");
        api.reset("second");

        assertThat(api.get(CORE + "configmaps/a").at("/metadata/uid").asText()).isEqualTo(uid);
        api.send("DELETE", ResetApi.GROUP + "clustersnapshots/second", "");
        assertThat(
                        api.send("POST", GROUP + "clusterresets", named("ClusterReset", "second"))
                                .body())
                .contains("clustersnapshots", "not found");
    }

    @Test
    void refusedRequestsAndDryRunsResetNothing() throws Exception {
        api.create(CORE + "configmaps", "metadata: {name: a}");
        String resets = GROUP + "clusterresets";
        String body = named("ClusterReset", BASE);

        assertThat(api.send("POST", resets, body, "Impersonate-User", "ann").statusCode())
                .isEqualTo(403);
        assertThat(api.send("POST", resets, named("ClusterReset", "")).body())
                .contains("metadata.name: Required");
        api.create(resets + "?dryRun=All", body);

        api.get(CORE + "configmaps/a");
    }
}
