package io.leme.launcher.terminal;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.client.kv.ByteSequence;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `stores`, `stores/top` and `leme top` on a gateway with a second store for events. Ann may get
/// `stores/top` and list the config maps in `shop`; Bob may only get `stores/top`. Tests repeat
/// their requests, because old ones leave the rates.
@Tag("server")
class TopCommandTest {
    private static final String STORES = "/apis/history.leme.io/v1alpha1/stores";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String SHOP = "/registry/configmaps/shop/";
    private static final String BANK = "/registry/configmaps/bank/";
    private static final AtomicInteger CHANGES = new AtomicInteger();

    private static TestStore store;
    private static TestStore events;
    private static ConfiguredGateway gateway;

    private record Run(int code, String out, String err) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        store = new TestStore(folder.resolve("store"));
        events = new TestStore(folder.resolve("events"));
        gateway =
                new ConfiguredGateway(
                        folder.resolve("gateway"),
                        store.endpoint(),
                        "--console",
                        "--etcd-servers-overrides=/events#" + events.endpoint());
        for (String namespace : List.of("shop", "bank")) {
            create("/api/v1/namespaces", "{'metadata':{'name':'%s'}}".formatted(namespace));
            create(maps(namespace), "{'metadata':{'name':'in-%s'}}".formatted(namespace));
        }
        create(maps("shop"), "{'metadata':{'name':'gone'}}");
        gateway.send("DELETE", maps("shop") + "/gone", "");
        grant("top", "history.leme.io", "stores/top", "get", "", "ann");
        grant("top-too", "history.leme.io", "stores/top", "get", "", "bob");
        grant("maps", "", "configmaps", "list", "namespaces/shop/", "ann");
        createNamespaceAfterEachScan();
        store.client().kv().put(ByteSequence.utf8("/other/key"), ByteSequence.utf8("x"));
    }

    /// Its keys look like those that an earlier namespace of its name had at the last scan.
    private static void createNamespaceAfterEachScan() throws Exception {
        String namespace =
                """
                {"kind": "Namespace", "apiVersion": "v1",
                 "metadata": {"name": "later", "creationTimestamp": "2999-01-01T00:00:00Z"}}
                """;
        store.client()
                .kv()
                .put(ByteSequence.utf8("/registry/namespaces/later"), ByteSequence.utf8(namespace));
        assertEventually(() -> create(maps("later"), "{'metadata':{'name':'a'}}"));
        grant("maps-later", "", "configmaps", "list", "namespaces/later/", "ann");
    }

    @AfterAll
    static void stop() {
        gateway.close();
        events.close();
        store.close();
    }

    @Test
    void eachStoreHasItsMembersAndTheCallsOfTheGateway() throws Exception {
        JsonNode stores = json(gateway.get(STORES)).path("items");
        JsonNode main = json(gateway.get(STORES + "/main"));

        assertThat(stores.findValues("metadata"))
                .map(each -> each.path("name").asText())
                .containsExactly("events", "main");
        assertThat(main.path("leader")).isEqualTo(main.at("/members/0/id"));
        assertThat(main.at("/members/0/status/sizeBytes").asLong()).isPositive();
        assertThat(main.at("/calls/writes/count").asLong())
                .isGreaterThan(stores.at("/0/calls/writes/count").asLong() + 10);
        assertThat(main.at("/calls/writes/buckets")).map(JsonNode::asLong).hasSize(16).isSorted();
    }

    @Test
    void aUserSeesOnlyWhatTheyMayListAndNoTotals() {
        assertEventually(() -> {
            top("ann", "");
            touch("shop");
            touch("bank");
            JsonNode all = json(gateway.get(STORES + "/main/top?limit=256"));
            assertThat(prefixes(all.path("writes"))).contains(SHOP, BANK);
            assertThat(prefixes(all.at("/gateway/reads"))).contains(SHOP, BANK);
            assertThat(prefixes(all.path("space")))
                    .contains(BANK, "/registry/configmaps/later/")
                    .doesNotContain("/other/");
            assertThat(all.at("/writes/total/perSecond").asDouble()).isPositive();

            JsonNode ann = top("ann", "");
            assertThat(ann.findValuesAsText("prefix")).containsOnly("/registry/", SHOP);
            assertThat(ann.toString()).doesNotContain("total", "error");
            assertThat(ann.at("/writes/clients").findValuesAsText("client"))
                    .containsExactly("in-shop");
            assertThat(ann.at("/gateway/reads/clients").findValuesAsText("client"))
                    .containsExactly("in-shop");

            JsonNode bob = top("bob", "");
            assertThat(bob.findValuesAsText("prefix")).containsOnly("/registry/");
            assertThat(bob.toString()).doesNotContain("perSecond", "keys");
        });
        assertThat(leme("--as", "eve").err).contains("forbidden", "ClusterRole");
    }

    @Test
    void aCloserLookShowsSingleObjectsToThoseWhoMayListThem() {
        assertEventually(() -> {
            assertThat(
                            prefixes(
                                    json(gateway.get(STORES + "/main/top?prefix=" + SHOP))
                                            .path("space")))
                    .contains(SHOP + "in-shop", SHOP + "gone");

            JsonNode ann = top("ann", "?prefix=" + SHOP);
            assertThat(prefixes(ann.path("space")))
                    .contains(SHOP + "in-shop")
                    .doesNotContain(SHOP + "gone");
            assertThat(ann.path("writes").has("total")).isTrue();

            JsonNode elsewhere = top("ann", "?prefix=" + BANK);
            assertThat(elsewhere.at("/space/complete").asBoolean()).isTrue();
            assertThat(elsewhere.toString()).doesNotContain("in-bank", "total");
        });
    }

    @Test
    void aReadThatFailsCountsToo() {
        assertEventually(() -> {
            assertThat(gateway.get(maps("void") + "/none").statusCode()).isEqualTo(404);
            assertThat(prefixes(json(gateway.get(STORES + "/main/top")).at("/gateway/reads")))
                    .contains("/registry/configmaps/void/");
        });
    }

    @Test
    void theEventsOfAWatchFromTheCacheCountForItsClient() throws Exception {
        var watch =
                HttpRequest.newBuilder(URI.create(gateway.url() + maps("bank") + "?watch"))
                        .header("User-Agent", "watcher/1 (linux)");
        try (InputStream _ =
                gateway.client()
                        .http()
                        .send(watch.build(), HttpResponse.BodyHandlers.ofInputStream())
                        .body()) {
            assertEventually(() -> {
                touch("bank");
                JsonNode watches = json(gateway.get(STORES + "/main/top")).at("/gateway/watches");
                assertThat(prefixes(watches)).containsExactly(BANK);
                assertThat(watches.at("/clients/0/client").asText()).isEqualTo("watcher/1");
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "main/top?prefix=/other/, 400, prefix must begin with /registry/",
        "main/top?depth=0, 400, depth must be from 1 to 16",
        "main/top?limit=x, 400, limit must be a whole number",
        "main/top?sort=x, 400, sort must be count or bytes",
        "none/top, 404, not found"
    })
    void aBadRequestNamesItsParameter(String path, int code, String message) throws Exception {
        HttpResponse<String> refused = gateway.get(STORES + "/" + path);

        assertThat(refused.statusCode()).isEqualTo(code);
        assertThat(refused.body()).contains(message);
    }

    @Test
    void theCommandPrintsAPlainReportOrJson() {
        assertEventually(() -> {
            assertThat(leme("--limit", "200").out)
                    .contains("1 member, leader test", "GATEWAY BY CLIENT", SHOP)
                    .doesNotContain("\033");
            assertThat(leme("--store", "events", "-o", "json").out)
                    .contains("\"kind\": \"Top\"")
                    .doesNotContain(SHOP);
        });
    }

    @Test
    void theCommandAsksTheStoreThatTheEnvironmentNamesUnlessItNamesAKubeconfig() {
        var both =
                Map.of(
                        "ETCDCTL_ENDPOINTS",
                        store.endpoint(),
                        "KUBECONFIG",
                        gateway.kubeconfig().toString());
        assertThat(run(both).out).contains("GATEWAY");

        var environment = Map.of("ETCDCTL_ENDPOINTS", store.endpoint());

        assertEventually(() ->
                assertThat(run(environment, "--depth", "1").out)
                        .contains("/other/", "/registry/")
                        .doesNotContain("GATEWAY"));
    }

    @ParameterizedTest
    @CsvSource({
        "--depth 17, --depth must be from 1 to 16",
        "--limit 0, --limit must be from 1 to 256",
        "--interval 5, --interval must be a time",
        "--user ann, --user needs the URL of a member in --endpoints",
        "--endpoints 127.0.0.1:1 --as ann, --as and --endpoints exclude each other",
        "--endpoints 127.0.0.1:1 --cert a, --cert and --key need each other",
        "--endpoints 127.0.0.1:1 --user ann, --user has no password",
        "--store none, stores.history.leme.io \"none\" not found"
    })
    void aMistakeNamesItsOption(String options, String message) {
        Run run = leme(options.split(" "));

        assertThat(run.code).isPositive();
        assertThat(run.err).contains(message);
    }

    private static Run leme(String... options) {
        return run(Map.of("KUBECONFIG", gateway.kubeconfig().toString()), options);
    }

    private static Run run(Map<String, String> environment, String... options) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal =
                new Terminal(
                        InputStream.nullInputStream(),
                        new Output(out, false),
                        new Output(err, false),
                        Optional.empty(),
                        environment,
                        gateway.kubeconfig().getParent(),
                        Clock.systemUTC());
        List<String> words = new ArrayList<>(List.of("top", "--interval", "100ms"));
        words.addAll(List.of(options));
        int code = TerminalCommands.run("leme", words, terminal);
        return new Run(
                code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /// Changes and lists the config map of a namespace, as a client that works only there.
    private static void touch(String namespace) throws Exception {
        String name = "in-" + namespace;
        String patch = "{\"data\":{\"n\":\"%d\"}}".formatted(CHANGES.incrementAndGet());
        RawClient client = gateway.client();
        json(client.sendJson("PATCH", maps(namespace) + "/" + name, patch, "User-Agent", name));
        json(client.send("GET", maps(namespace), "", "User-Agent", name));
    }

    private static JsonNode top(String user, String query) throws Exception {
        return json(
                gateway.client()
                        .send("GET", STORES + "/main/top" + query, "", "Impersonate-User", user));
    }

    private static List<String> prefixes(JsonNode ranking) {
        return ranking.path("prefixes").findValuesAsText("prefix");
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new ObjectMapper().readTree(response.body());
    }

    private static String maps(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/configmaps";
    }

    /// @param scope the path of a namespace; empty for the cluster
    private static void grant(
            String role, String group, String resource, String verb, String scope, String user)
            throws Exception {
        create(
                RBAC + "clusterroles",
                """
                {'metadata':{'name':'%s'},
                 'rules':[{'apiGroups':['%s'],'resources':['%s'],'verbs':['%s']}]}
                """
                        .formatted(role, group, resource, verb));
        create(
                RBAC + (scope.isEmpty() ? "clusterrolebindings" : scope + "rolebindings"),
                """
                {'metadata':{'name':'%s'},'subjects':[{'kind':'User','name':'%s'}],
                 'roleRef':{'kind':'ClusterRole','name':'%s'}}
                """
                        .formatted(role, user, role));
    }

    private static void create(String path, String object) throws Exception {
        gateway.create(path, object.replace('\'', '"'));
    }
}
