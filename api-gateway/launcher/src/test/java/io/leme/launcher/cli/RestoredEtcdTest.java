package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.cluster.EtcdProcess;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// etcd is restored under a running gateway, which only its lower revision shows.
@Tag("process")
class RestoredEtcdTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/default";
    private static final String GONE = "\"code\":410";

    @TempDir Path folder;

    @Test
    void theGatewayForgetsWhatIsLostAndTellsItsWatchers() throws Exception {
        try (var etcd = EtcdProcess.start(folder);
                var gateway = new ConfiguredGateway(folder.resolve("gateway"), etcd.endpoint())) {
            gateway.create(
                    RBAC + "/roles",
                    json(
                            "{'metadata':{'name':'r'},'rules':[{'apiGroups':[''],"
                                    + "'resources':['configmaps'],'verbs':['list']}]}"));
            grant(gateway, "revoked");
            assertThat(etcd.member().saveSnapshot(folder.resolve("snapshot.db"))).isTrue();
            List<String> objects = watch(gateway, MAPS + "?watch=1");
            for (int i = 0; i < 20; i++) {
                gateway.create(MAPS, json("{'metadata':{'name':'lost-%d'}}".formatted(i)));
            }
            grant(gateway, "lost");
            assertEventually(() -> {
                assertThat(objects).anyMatch(line -> line.contains("lost-19"));
                assertThat(listAs(gateway, "lost")).isEqualTo(200);
                assertThat(listAs(gateway, "revoked")).isEqualTo(200);
            });

            etcd.cluster().restoreInPlace(folder.resolve("snapshot.db"));

            assertEventually(() -> {
                assertThat(objects).anyMatch(line -> line.contains(GONE));
                assertThat(listAs(gateway, "lost")).isEqualTo(403);
            });
            gateway.create(MAPS, json("{'metadata':{'name':'restored'}}"));
            gateway.send("DELETE", RBAC + "/rolebindings/revoked", "");
            assertEventually(() -> {
                assertThat(gateway.get(MAPS + "?resourceVersion=0").body())
                        .contains("restored")
                        .doesNotContain("lost-");
                assertThat(listAs(gateway, "revoked")).isEqualTo(403);
            });
        }
    }

    private static void grant(ConfiguredGateway gateway, String user) throws Exception {
        String binding =
                """
                {'metadata':{'name':'%1$s'},'roleRef':{'kind':'Role','name':'r'},
                 'subjects':[{'kind':'User','name':'%1$s'}]}
                """
                        .formatted(user);
        gateway.create(RBAC + "/rolebindings", json(binding));
    }

    private static int listAs(ConfiguredGateway gateway, String user) throws Exception {
        return gateway.client().send("GET", MAPS, "", "Impersonate-User", user).statusCode();
    }

    private static List<String> watch(ConfiguredGateway gateway, String path) throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        var request = HttpRequest.newBuilder(URI.create(gateway.url() + path)).build();
        Stream<String> lines = gateway.client().http().send(request, BodyHandlers.ofLines()).body();
        Thread.startVirtualThread(() -> lines.forEach(events::add));
        return events;
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
