package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.launcher.keys.KeyCluster.RBAC;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Promised;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Watches of objects end with the access of their callers, as those of keys do.
@Tag("server")
class EndedAccessTest {
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String WATCH = SHOP + "/secrets?watch=1";

    @AutoClose private static KeyCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = new KeyCluster(folder);
        cluster.createNamespace("shop");
    }

    @Test
    void aWatchEndsWithItsBindingOrAccountAndItsClientIsRefused() throws Exception {
        cluster.create(SHOP + "/serviceaccounts", "{'metadata': {'name': 'robot'}}");
        String token =
                cluster.create(SHOP + "/serviceaccounts/robot/token", "{'spec': {}}")
                        .at("/status/token")
                        .asText();
        for (String user : List.of("alice", "bob", "system:serviceaccount:shop:robot")) {
            cluster.bind(user, "shop", "edit", "watch");
        }
        HttpRequest own = cluster.request("alice", WATCH).build();
        HttpRequest impersonated =
                cluster.request(KeyCluster.ROOT, WATCH, "Impersonate-User", "alice").build();
        HttpRequest ofAccount =
                cluster.request("", WATCH).setHeader("Authorization", "Bearer " + token).build();
        Map<HttpRequest, Integer> refusals = Map.of(own, 403, impersonated, 403, ofAccount, 401);
        var ends = refusals.keySet().stream().map(EndedAccessTest::open).toList();
        var kept = cluster.watch("bob", WATCH);

        cluster.admin("DELETE", RBAC + "/namespaces/shop/rolebindings/alice", "");
        cluster.admin("DELETE", SHOP + "/serviceaccounts/robot", "");

        eventually(Promised.RULE_CHANGE, () -> ends.stream().allMatch(CompletableFuture::isDone));
        assertThat(ends).allSatisfy(end -> assertThat(end).isCompletedWithValue(0L));
        for (var each : refusals.entrySet()) {
            assertThat(cluster.http().send(each.getKey(), BodyHandlers.discarding()).statusCode())
                    .isEqualTo(each.getValue());
        }
        cluster.create(SHOP + "/secrets", "{'metadata': {'name': 'later'}}");
        assertThat(kept.next()).contains("later");
    }

    /// @return the number of events, once the watch has ended
    private static CompletableFuture<Long> open(HttpRequest request) {
        var response = cluster.http().sendAsync(request, BodyHandlers.ofLines()).join();
        assertThat(response.statusCode()).isEqualTo(200);
        return CompletableFuture.supplyAsync(
                () -> response.body().count(), Thread::startVirtualThread);
    }
}
