package io.leme.gateway.http.connect;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.http.session.ProcessStreams;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.BytePipe;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.PodLogOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The memory of connections, in a budget whose share for streams is 768 KB.
class StreamBudgetTest {
    private static final String EXEC = "/exec?command=true&stdout=true";

    private final MemoryBudget memory = new MemoryBudget(3 << 20, System::nanoTime);
    private final ResourceCatalog catalog = catalog();
    private int dials;

    private final Handler handler =
            new ConnectHandler(
                    () -> catalog,
                    new AdmissionChain(List.of()),
                    new Backends(
                            new KubeletSettings(
                                    Optional.empty(),
                                    Optional.empty(),
                                    List.of("InternalIP"),
                                    Duration.ofSeconds(1),
                                    Optional.empty()),
                            new FailingTls(),
                            _ -> false,
                            Optional.empty()),
                    Optional.of(new IdleContainers()),
                    memory,
                    _ -> NotFoundPage.reply());

    /// Counts the connections to kubelets, and fails them before a socket is opened.
    private final class FailingTls implements Backends.Tls {
        @Override
        public SSLContext forKubelets(boolean verified) throws IOException {
            dials++;
            throw new IOException("no keys");
        }

        @Override
        public SSLContext forProxies() throws IOException {
            throw new IOException("no keys");
        }
    }

    private static final class IdleContainers implements ContainerSimulation {
        @Override
        public InputStream log(ObjectNode pod, String container, PodLogOptions options) {
            return InputStream.nullInputStream();
        }

        @Override
        public boolean isRunning(ObjectNode pod, String container) {
            return true;
        }

        @Override
        public int exec(
                ObjectNode pod, String container, List<String> command, ProcessStreams streams) {
            return 0;
        }

        @Override
        public void attach(ObjectNode pod, String container, ProcessStreams streams) {}

        @Override
        public Optional<BiFunction<String, String, Reply.Full>> connect(ObjectNode pod, int port) {
            return Optional.of((_, _) -> Reply.text(200, "ok"));
        }
    }

    private static ResourceCatalog catalog() {
        var store = new HeapKeySpace();
        return BuiltInKinds.catalog(
                new ResourceDependencies(
                        GatewayServer.schemas(),
                        new AdmissionChain(List.of()),
                        Clock.systemUTC(),
                        new Random(7)),
                type -> new KeyObjectStore(store, type, System::nanoTime));
    }

    @BeforeEach
    void createPods() throws IOException {
        create("namespaces", "metadata: {name: default}");
        create("nodes", "metadata: {name: sim, labels: {simulation.leme.io/node: 'true'}}");
        create(
                "nodes",
                "metadata: {name: real}\n"
                        + "status: {addresses: [{type: InternalIP, address: 127.0.0.1}]}");
        String pod =
                "metadata: {name: %s}\n"
                        + "spec: {nodeName: %1$s, containers: [{name: c, image: i}]}";
        create("pods", pod.formatted("sim"));
        create("pods", pod.formatted("real"));
    }

    private void create(String plural, String yaml) throws IOException {
        Resource resource = catalog.find(new GroupVersionResource("", "v1", plural)).orElseThrow();
        ObjectNode object = (ObjectNode) new YAMLMapper().readTree(yaml);
        object.put("apiVersion", "v1").put("kind", resource.definition().kind().kind());
        String namespace = resource.definition().namespaced() ? "default" : "";
        GatewayWrites.create(resource, namespace, object);
    }

    /// All requests but those for logs ask for a WebSocket.
    private Reply get(String target) {
        String[] parts = ("/api/v1/namespaces/default/pods/" + target).split("\\?", 2);
        Query query = Query.parse(parts.length > 1 ? parts[1] : "");
        Map<String, List<String>> headers =
                target.endsWith("/log")
                        ? Map.of()
                        : Map.of(
                                "upgrade",
                                List.of("websocket"),
                                "sec-websocket-key",
                                List.of("key"),
                                "sec-websocket-version",
                                List.of("13"));
        var exchange =
                new Exchange(
                        new Request(
                                "GET",
                                String.join("?", parts),
                                parts[0],
                                query,
                                name -> headers.getOrDefault(name, List.of()),
                                Set::of,
                                new Credentials(List.of(), Optional.empty()),
                                "",
                                () -> new byte[0],
                                _ -> {},
                                _ -> {}));
        exchange.setInfo(RequestInfoParser.parse("GET", parts[0], query));
        return handler.handle(exchange);
    }

    @Test
    void aCommandWithoutRoomIsRefusedBeforeItsKubeletIsAsked() {
        var first = (Reply.Upgrade) get("sim" + EXEC);

        assertThatThrownBy(() -> get("real" + EXEC)).hasMessage("too many streams are open");
        assertThat(dials).isZero();

        first.session().close();
        assertThatThrownBy(() -> get("real" + EXEC)).hasMessageContaining("no keys");
        assertThat(memory.residentBytes()).isZero();
    }

    @Test
    void aLogIsChargedUntilItIsStopped() {
        var log = (Reply.Stream) get("sim/log");
        assertThat(memory.residentBytes()).isGreaterThan(256 * 1024);

        log.source().stop();
        log.source().stop();

        assertThat(memory.residentBytes()).isZero();
    }

    @Test
    void streamsAreRefusedWhileObjectsFillTheMemory() {
        memory.addResident(memory.totalBytes());

        assertThatThrownBy(() -> get("sim/log")).hasMessageContaining("no memory for more streams");
    }

    @Test
    void eachForwardedConnectionIsCharged() throws Exception {
        var upgrade = (Reply.Upgrade) get("sim/portforward?ports=1,2,3,4");
        var answered = new ByteArrayOutputStream();
        var silence = new BytePipe(1);

        try (Reply.Session session = upgrade.session();
                var _ = BackgroundTask.start(() -> session.run(new Client(silence, answered)))) {
            eventually(() ->
                    answered.toString(StandardCharsets.ISO_8859_1).contains("too many streams"));
        }

        eventually(() -> memory.residentBytes() == 0);
    }

    private record Client(InputStream in, OutputStream out) implements DuplexStream {
        @Override
        public void close() {}
    }
}
