package io.leme.store.server.discovery;

import static io.leme.store.config.SettingsFixture.parse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.leme.store.RunningStore;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.DiscoverySettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.rpc.discovery.DiscoveryClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The member `default` completes a cluster in which `a` has registered.
@Tag("server")
@Timeout(120)
class DiscoveryTest {
    private static final String FIRST = "a=http://a:1";

    private final List<String> nodes = new CopyOnWriteArrayList<>(List.of(node("1", FIRST, 1)));

    @Test
    void aStoreIsAServiceOfTheV3Protocol(@TempDir Path directory) throws Exception {
        try (RunningStore service = RunningStore.start(directory, "http")) {
            StoreSettings settings =
                    parse(
                            "--discovery-endpoints=127.0.0.1:" + service.clientPort,
                            "--discovery-user=unneeded:password",
                            "--discovery-request-timeout=1m",
                            "--discovery-token=t");
            var endpoints = (DiscoverySettings.V3) settings.discovery().orElseThrow();
            try (DiscoveryClient keys = new DiscoveryClient(endpoints)) {
                keys.put("/_etcd/registry/t/_config/size", "2");
                keys.put("/_etcd/registry/t/members/1", FIRST);
            }

            assertCompleted(settings, "t");
        }
    }

    @Test
    void theV2ProtocolIsHttp() throws IOException {
        HttpServer service =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        service.createContext("/t", this::answer);
        service.start();
        try {
            String url = "http://127.0.0.1:" + service.getAddress().getPort() + "/t";

            assertCompleted(parse("--discovery=" + url), url);
        } finally {
            service.stop(0);
        }
    }

    private static void assertCompleted(StoreSettings settings, String token) {
        StoreSettings listed =
                parse(
                        "--initial-cluster=default=http://localhost:2380," + FIRST,
                        "--initial-cluster-token=" + token);

        StoreSettings found = Discovery.complete(settings);

        List<MemberAddress> members = found.cluster().members();
        assertThat(members).isEqualTo(listed.cluster().members());
        assertThat(found.cluster().clusterId()).isEqualTo(listed.cluster().clusterId());
        assertThat(found.member().id()).isEqualTo(listed.member().id());
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (exchange.getRequestMethod().equals("PUT")) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            nodes.add(node(path, URLDecoder.decode(form.replaceFirst("^value=", ""), UTF_8), 2));
        }
        String node =
                path.equals("/t/_config/size") ? node(path, "2", 0) : "{\"nodes\":" + nodes + "}";
        byte[] body = ("{\"node\":" + node + "}").getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static String node(String key, String value, int index) {
        return "{\"key\":\"%s\",\"value\":\"%s\",\"createdIndex\":%d}".formatted(key, value, index);
    }
}
