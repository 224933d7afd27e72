package io.leme.launcher.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.common.tls.Identity;
import io.leme.fixtures.Programs;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.plugin.AlwaysPullImages;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.TokenFileAuthenticator;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.flow.TestFlows;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Routes;
import io.leme.gateway.http.connect.Backends;
import io.leme.gateway.http.connect.ConnectHandler;
import io.leme.gateway.http.discovery.DiscoveryHandler;
import io.leme.gateway.http.engine.ArmeriaServer;
import io.leme.gateway.http.engine.KeyServing;
import io.leme.gateway.http.engine.TlsSettings;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.RequestDeadlineFilter;
import io.leme.gateway.http.filter.RuleFreshness;
import io.leme.gateway.http.resource.ResourceHandler;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A gateway with a real port on a store in the heap, for tests of the subresources that kubelets
/// and pods answer. No controller runs: a test writes the status of its pods.
///
/// There are two tokens: `admin` may do everything, and `reader` only read.
final class StreamingGateway implements AutoCloseable {
    static final String PODS = "/api/v1/namespaces/default/pods/";

    private static final KindSchemas SCHEMAS = GatewayServer.schemas();
    private static final YAMLMapper YAML = new YAMLMapper();

    final PkiDirectory keys;
    final HttpClient http;
    volatile Consumer<AdmissionRequest> admission = _ -> {};

    /// Off as in the product. The targets of a test are on loopback, which proxies refuse.
    volatile boolean proxiesToLoopback;

    /// By the port of any simulated pod.
    final Map<Integer, ServiceBackend.LocalProgram> programs = new ConcurrentHashMap<>();

    private final Path folder;
    private final Optional<EgressProxy> egress;
    private final ResourceCatalog catalog;
    private final RequestDeadlineFilter deadlines =
            new RequestDeadlineFilter(RequestLimits.STANDARD, System::nanoTime);
    private final ArmeriaServer server;

    StreamingGateway(Path folder) throws Exception {
        this(folder, Optional.empty());
    }

    StreamingGateway(Path folder, Optional<EgressProxy> egress) throws Exception {
        this.egress = egress;
        this.folder = folder;
        this.keys = KeyFolders.open(folder.resolve("pki"));
        var store = new HeapKeySpace();
        this.catalog =
                BuiltInKinds.catalog(
                        new ResourceDependencies(
                                SCHEMAS,
                                new AdmissionChain(List.of()),
                                Clock.systemUTC(),
                                new Random(7)),
                        type -> new KeyObjectStore(store, type, System::nanoTime));
        new SystemObjectsBootstrap(catalog).run();
        this.server = listen(keys, chain(routes()));
        this.http =
                HttpClient.newBuilder()
                        .sslContext(
                                ClientTls.trusting(
                                        PemFiles.certificates(keys.authorityCertificate()),
                                        Optional.empty()))
                        .build();
        Files.writeString(folder.resolve("kubeconfig"), kubeconfig());
    }

    /// Opens a port on loopback with a certificate of `keys`.
    static ArmeriaServer listen(PkiDirectory keys, Handler handler) throws IOException {
        Identity own =
                keys.identity("server", CertificateProfile.server("test", List.of("127.0.0.1")))
                        .read();
        return ArmeriaServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new TlsSettings(List.of(own.certificate()), own.key(), List.of(), Map.of()),
                ServingSettings.STANDARD,
                handler,
                MemoryBudget.ofHeap(System::nanoTime),
                KeyServing.NONE);
    }

    private Handler routes() {
        var writer = new ProtobufWriter(SCHEMAS.builtIn());
        var resources =
                new ResourceHandler(
                        () -> catalog,
                        new ObjectDecoder(SCHEMAS),
                        new PatchReader(SCHEMAS.builtIn()),
                        writer,
                        Clock.systemUTC(),
                        System::nanoTime);
        var connections =
                new ConnectHandler(
                        () -> catalog,
                        new AdmissionChain(List.of(new AlwaysPullImages(), new OfTest())),
                        backends(),
                        Optional.of(
                                SimulationAdapter.of(
                                        () -> catalog,
                                        Clock.systemUTC(),
                                        (_, port) -> Optional.ofNullable(programs.get(port)))),
                        MemoryBudget.ofHeap(System::nanoTime),
                        resources);
        var discovery = new DiscoveryHandler(catalog, "127.0.0.1", writer);
        return new Routes(connections, Map.of("/api", discovery, "/apis", discovery));
    }

    private Backends backends() {
        IdentityFiles client = keys.identity("client", CertificateProfile.client("the-gateway"));
        var settings =
                new KubeletSettings(
                        Optional.of(() -> client),
                        Optional.of(keys.authorityCertificate()),
                        List.of("InternalIP"),
                        Duration.ofMinutes(1),
                        Optional.empty());
        Backends real = Backends.of(settings, _ -> {}, egress);
        return new Backends(
                settings,
                real.tls(),
                address ->
                        address.isLoopbackAddress()
                                && (proxiesToLoopback || real.proxyable().test(address)),
                egress);
    }

    private Handler chain(Handler routes) throws IOException {
        Path tokens =
                Files.writeString(folder.resolve("tokens"), "admin,admin,1\nreader,reader,2\n");
        return HandlerChain.around(
                routes,
                new HandlerChain.Parts(
                        TokenFileAuthenticator.read(tokens, TokenScope.STANDARD),
                        new ReaderOnlyReads(),
                        new RuleFreshness(() -> true, Duration.ZERO, () -> 0, 0),
                        TestFlows.withSeats(100),
                        AuditTrail.NONE,
                        deadlines,
                        Clock.systemUTC()),
                new RequestMetrics(() -> 0),
                new ProtobufWriter(SCHEMAS.builtIn()),
                Features.STANDARD,
                Optional.empty());
    }

    String authority() {
        return "127.0.0.1:" + server.address().getPort();
    }

    String kubeconfig() {
        return """
        apiVersion: v1
        kind: Config
        current-context: test
        clusters: [{name: test, cluster: {server: "https://%s", certificate-authority: "%s"}}]
        users: [{name: admin, user: {token: admin}}]
        contexts: [{name: test, context: {cluster: test, user: admin, namespace: default}}]
        """
                .formatted(authority(), keys.authorityCertificate());
    }

    /// Creates an object of the core group, with the status that it names.
    void create(String plural, String yaml) throws IOException {
        Resource resource = catalog.find(new GroupVersionResource("", "v1", plural)).orElseThrow();
        ObjectNode object = (ObjectNode) YAML.readTree(yaml);
        object.put("apiVersion", "v1").put("kind", resource.definition().kind().kind());
        JsonNode status = object.path("status").deepCopy();
        String namespace = resource.definition().namespaced() ? "default" : "";
        NamespacedName name =
                resource.create(RequestContext.GATEWAY, namespace, object, WriteOptions.DEFAULT)
                        .name();
        if (status.isObject()) {
            new CatalogLookup(() -> catalog)
                    .edit(
                            resource.definition().resource(),
                            name,
                            each -> each.set("status", status));
        }
    }

    /// Creates a running pod whose container is `main`.
    ///
    /// @param annotations a map in YAML's flow style
    void createPod(String name, String node, String annotations) throws IOException {
        create(
                "pods",
                """
                metadata: {name: %s, annotations: %s}
                spec: {nodeName: "%s", containers: [{name: main, image: web}]}
                status:
                  phase: Running
                  podIP: 127.0.0.1
                  podIPs: [{ip: 127.0.0.1}]
                  containerStatuses:
                  - {name: main, state: {running: {startedAt: "2020-01-01T00:00:00Z"}}}
                """
                        .formatted(name, annotations, node));
    }

    HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create("https://" + authority() + target))
                .header("authorization", "Bearer admin");
    }

    HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /// The code and the body of a GET; of a Status only the message.
    String get(String target) throws IOException, InterruptedException {
        HttpResponse<String> response = send(request(target));
        String body = response.body();
        boolean isStatus = body.contains("\"kind\":\"Status\"");
        return response.statusCode()
                + " "
                + (isStatus ? YAML.readTree(body).path("message").asText() : body);
    }

    /// Starts `kubectl` in the folder of the gateway, with both outputs in one.
    ///
    /// @param webSockets whether a version that has both uses WebSocket or SPDY
    Process kubectl(boolean webSockets, String... words) throws IOException {
        Programs.require("kubectl");
        var builder =
                new ProcessBuilder(Stream.concat(Stream.of("kubectl"), Stream.of(words)).toList());
        Map<String, String> environment = builder.environment();
        environment.put("HOME", folder.toString());
        environment.put("KUBECONFIG", folder.resolve("kubeconfig").toString());
        environment.put("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", Boolean.toString(webSockets));
        environment.put("KUBECTL_PORT_FORWARD_WEBSOCKETS", Boolean.toString(webSockets));
        environment.put("GOGC", "off");
        return builder.directory(folder.toFile()).redirectErrorStream(true).start();
    }

    @Override
    public void close() {
        http.shutdownNow();
        server.close();
        deadlines.close();
    }

    private final class OfTest implements AdmissionPlugin {
        @Override
        public boolean handlesConnect() {
            return true;
        }

        @Override
        public void mutate(AdmissionRequest request) {
            admission.accept(request);
        }
    }

    private static final class ReaderOnlyReads implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            boolean reads = action instanceof Action.OnResource asked && asked.verb().equals("get");
            return reads || user.name().equals("admin")
                    ? new Decision.Allowed("")
                    : new Decision.NoOpinion("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }
}
