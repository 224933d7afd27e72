package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Eventually;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway whose events, roles and custom objects are in a second store.
@Tag("server")
class SeveralStoresTest {
    private static final String EVENTS = "/api/v1/namespaces/default/events";

    @TempDir static Path folder;
    @AutoClose private static final Closer CLOSER = new Closer();
    private static TestStore main;
    private static TestStore second;
    private static ConfiguredGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        main = CLOSER.add(new TestStore(folder.resolve("main")));
        second = CLOSER.add(new TestStore(folder.resolve("second")));
        String overrides =
                Stream.of("/events", "rbac.authorization.k8s.io/*", "example.com/widgets")
                        .map(each -> each + "#" + second.endpoint())
                        .collect(Collectors.joining(","));
        gateway =
                CLOSER.add(
                        new ConfiguredGateway(
                                folder.resolve("gateway"),
                                main.endpoint(),
                                "--etcd-servers-overrides=" + overrides,
                                "--history-retention=1h",
                                "--event-ttl=10m"));
    }

    @Test
    void aGatewayDoesNotStartOnMembersOfTwoClusters() {
        String mixed = main.endpoint() + "," + second.endpoint();

        assertThatThrownBy(() -> new ConfiguredGateway(folder.resolve("mixed"), mixed).close())
                .hasMessageContainingAll("different clusters", main.endpoint(), second.endpoint());
    }

    @Test
    void eachResourceIsInOneStore() {
        assertThat(count(main, "/registry/clusterroles/")).isZero();
        assertThat(count(second, "/registry/clusterroles/")).isPositive();
        assertThat(count(main, "/registry/namespaces/")).isPositive();
        assertThat(count(second, "/registry/namespaces/")).isZero();
    }

    @Test
    void anEventHasALeaseEvenAfterTheStoreHasLostOne() throws Exception {
        long first = createEvent("first");
        assertThat(second.client().leases().timeToLive(first, false).grantedSeconds())
                .isEqualTo(630);

        second.client().leases().revoke(first);

        assertThat(createEvent("second")).isNotIn(0L, first);
        assertThat(gateway.get("/apis/events.k8s.io/v1/events").body())
                .contains("\"second\"")
                .doesNotContain("\"first\"");
    }

    @Test
    void customObjectsAreApartFromTheirDefinition() throws Exception {
        gateway.create(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                """
                {"metadata": {"name": "widgets.example.com"}, "spec": {
                  "group": "example.com", "scope": "Cluster",
                  "names": {"plural": "widgets", "kind": "Widget"},
                  "versions": [{"name": "v1", "served": true, "storage": true,
                    "schema": {"openAPIV3Schema": {"type": "object"}}}]}}
                """);

        Eventually.assertEventually(() ->
                gateway.create(
                        "/apis/example.com/v1/widgets",
                        """
                        {"apiVersion": "example.com/v1", "kind": "Widget",
                              "metadata": {"name": "a"}}
                        """));

        assertThat(count(second, "/registry/example.com/widgets/")).isOne();
        assertThat(count(main, "/registry/example.com/")).isZero();
    }

    @Test
    void onlyTheMainStoreHasAHistory() throws Exception {
        String group = "/apis/history.leme.io/v1alpha1";
        HttpResponse<String> all = gateway.get(group + "/changes?limit=1000");

        assertThat(all.body()).contains("namespaces").doesNotContain("clusterroles");
        assertThat(all.headers().allValues("warning"))
                .singleElement()
                .asString()
                .contains("--etcd-servers-overrides");
        for (String path :
                List.of(
                        "/changes?fieldSelector=object.resource%3Devents",
                        "/moments/now/objects/apis/events.k8s.io/v1/events")) {
            assertThat(gateway.get(group + path).body()).contains("events have no history", "400");
        }
    }

    /// @return its lease
    private static long createEvent(String name) throws Exception {
        gateway.create(
                EVENTS,
                """
                {"metadata": {"name": "%s"}, "involvedObject": {"namespace": "default"}}
                """
                        .formatted(name));
        return second.client()
                .kv()
                .get(ByteSequence.utf8("/registry/events/default/" + name))
                .first()
                .orElseThrow()
                .lease();
    }

    private static long count(TestStore store, String prefix) {
        return store.client()
                .kv()
                .range(KeyRange.prefix(ByteSequence.utf8(prefix)), RangeOptions.standard())
                .count();
    }
}
