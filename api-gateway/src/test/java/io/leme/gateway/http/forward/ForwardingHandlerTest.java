package io.leme.gateway.http.forward;

import static io.leme.testing.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.leme.gateway.aggregation.RemoteServers;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.User;
import io.leme.gateway.codec.ApiObject;
import io.leme.gateway.codec.schema.KindSchemas;
import io.leme.gateway.controller.NamespaceController;
import io.leme.gateway.controller.NamespaceControllerSettings;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GetRequests;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.openapi.OpenApiDocuments;
import io.leme.gateway.http.openapi.OpenApiV2Handler;
import io.leme.gateway.http.openapi.OpenApiV3Handler;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.meta.option.ApiDeleteOptions;
import io.leme.gateway.meta.option.ListOptions;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.pki.CertificateProfile;
import io.leme.gateway.pki.ClientTls;
import io.leme.gateway.pki.PemFiles;
import io.leme.gateway.pki.PkiDirectory;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.RuleListener;
import io.leme.gateway.registry.kind.EngineFixture;
import io.leme.gateway.webhook.ClusterServiceResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Requests to a server behind a service, which accepts only the front proxy of the gateway.
class ForwardingHandlerTest extends EngineFixture {
    private static final String LIST =
            "{'kind':'APIResourceList','groupVersion':'a.example/v1','resources':["
                    + "{'name':'boats','singularName':'boat','namespaced':true,'kind':'Boat',"
                    + "'verbs':['get','list']},"
                    + "{'name':'boats/status','namespaced':true,'kind':'Boat','verbs':['get']}]}";

    private final Resource apis = resource("apiregistration.k8s.io", "apiservices");
    private final List<Resource> found = new CopyOnWriteArrayList<>();
    private final AtomicBoolean storeFailsOnce = new AtomicBoolean();
    private volatile String resourceList = LIST;

    @TempDir Path folder;
    private PkiDirectory pki;
    private HttpsServer server;
    private RemoteServers servers;
    private ResourceInformer informer;
    private ForwardingHandler handler;

    @BeforeEach
    void start() throws Exception {
        pki = PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(configurator());
        server.createContext("/apis/a.example/v1", each -> answer(each, 200, resourceList));
        server.createContext(
                "/apis/a.example/v1/namespaces/default/boats",
                each ->
                        answer(
                                each,
                                201,
                                each.getRequestMethod()
                                        + " "
                                        + each.getRequestURI().getRawQuery()
                                        + " "
                                        + each.getRequestHeaders().get("X-remote-user")
                                        + each.getRequestHeaders().get("X-remote-group")
                                        + each.getRequestHeaders().get("Authorization")
                                        + " "
                                        + new String(
                                                each.getRequestBody().readAllBytes(),
                                                StandardCharsets.UTF_8)));
        server.createContext(
                "/apis/a.example/v1/moved",
                each -> {
                    each.getResponseHeaders().add("location", "https://a.example");
                    answer(each, 302, "");
                });
        server.start();
        ClusterServiceResolver.use((_, _) -> Optional.of("127.0.0.1"));
        var proxy = pki.identity("proxy", CertificateProfile.client("front"));
        var lookup =
                new CatalogLookup(() -> {
                    if (storeFailsOnce.getAndSet(false)) {
                        throw ApiErrors.serviceUnavailable("the store has no leader");
                    }
                    return catalog;
                });
        servers =
                new RemoteServers(
                        lookup,
                        lookup,
                        () -> Optional.of(proxy.read()),
                        Clock.systemUTC(),
                        resources -> {
                            found.clear();
                            found.addAll(resources);
                        });
        informer = ResourceInformer.start(apis, new RuleListener(servers));
        handler =
                new ForwardingHandler(
                        servers, each -> each.group().equals("apps"), _ -> Reply.text(200, "own"));
    }

    @AfterEach
    void stop() {
        informer.close();
        servers.close();
        server.stop(0);
        ClusterServiceResolver.use((_, _) -> Optional.empty());
    }

    @Test
    void requestsReachTheServerInTheNameOfTheCaller() throws Exception {
        register("a.example");
        assertEventually(() -> assertThat(send("GET", "")).isEqualTo("503 service unavailable\n"));
        assertEventually(() -> assertThat(condition()).startsWith("False ServiceNotFound"));
        assertThat(send("/apis/a.example/v1//boats", "GET", "")).startsWith("503");

        createService();
        assertEventually(() -> assertThat(condition()).isEqualTo("True Passed all checks passed"));
        assertThat(send("POST", "x"))
                .isEqualTo("201 POST a=b+c [jane][staff, system:authenticated]null x");
        assertThat(found).hasSize(1);
        assertThat(found.getFirst().definition().subresource("status")).isPresent();

        assertThat(send("/apis/a.example/v1/moved", "GET", "")).startsWith("502 the backend");

        var _ =
                apis.delete(
                        RequestContext.GATEWAY, name("", "v1.a.example"), ApiDeleteOptions.DEFAULT);
        assertEventually(() -> assertThat(send("GET", "")).isEqualTo("200 own"));
    }

    @Test
    void groupsOfTheGatewayAreNotForwarded() throws Exception {
        register("apps");
        assertEventually(() -> assertThat(servers.isEmpty()).isFalse());
        assertThat(send("/apis/apps/v1/deployments", "GET", "")).isEqualTo("200 own");
    }

    @Test
    void checksOutliveAFailureOfTheStoreAndRefuseAHugeResourceList() throws Exception {
        resourceList = LIST + " ".repeat(1 << 20);
        storeFailsOnce.set(true);
        createService();
        register("a.example");

        assertEventually(() ->
                assertThat(condition())
                        .startsWith("False FailedDiscoveryCheck")
                        .contains("1048576"));
        assertThat(found).isEmpty();
    }

    @Test
    void theOpenApiDocumentsHaveTheKindsOfTheServer() throws Exception {
        String shared = "io.k8s.apimachinery.pkg.apis.meta.v1.APIGroup";
        String document =
                """
                {'paths': {'/apis/a.example/v1/boats': {'get': {'$ref': '#/definitions/Boat'}}},
                 'definitions': {'Boat': {'$ref': '#/definitions/%s'}, '%s': {'type': 'string'}}}
                """
                        .formatted(shared, shared);
        server.createContext("/openapi/v2", each -> answer(each, 200, document));
        awaitAvailable();
        var remote = new ResourceCatalog(found);
        var documents = new OpenApiDocuments(new KindSchemas(schemas), "v1");

        ObjectNode merged =
                GetRequests.json(new OpenApiV2Handler(remote, documents), "/openapi/v2");
        assertThat(merged.path("paths").has("/apis/a.example/v1/boats")).isTrue();
        assertThat(merged.path("definitions").has("Boat")).isTrue();
        assertThat(merged.path("definitions").path(shared).path("type").asText())
                .isEqualTo("object");
        ObjectNode index =
                GetRequests.json(new OpenApiV3Handler(remote, documents, null), "/openapi/v3");
        assertThat(index.findValuesAsText("serverRelativeURL"))
                .contains("/openapi/v3/apis/a.example/v1");
    }

    @ParameterizedTest
    @CsvSource({"deletecollection, 0, ''", "watch, 0, /one", "deletecollection, 1, ''"})
    void aDeletedNamespaceIsEmptiedOnTheServer(String verb, int failures, String target)
            throws Exception {
        String boats = "/apis/a.example/v1/namespaces/port/boats";
        List<String> deleted = new CopyOnWriteArrayList<>();
        var requests = new AtomicInteger();
        server.createContext(
                boats,
                each -> {
                    boolean fails = requests.getAndIncrement() < failures;
                    if (!fails && each.getRequestMethod().equals("DELETE")) {
                        deleted.add(each.getRequestURI().getPath());
                    }
                    answer(
                            each,
                            fails ? 500 : 200,
                            deleted.isEmpty() ? "{'items':[{'metadata':{'name':'one'}}]}" : "{}");
                });
        resourceList = LIST.replace("'list'", "'list','delete','" + verb + "'");
        awaitAvailable();
        var all = new ResourceCatalog(List.of(namespaces, found.getFirst()));
        ApiObject port = createIn(namespaces, "", "{'metadata':{'name':'port'}}");
        var _ = namespaces.delete(RequestContext.GATEWAY, port.name(), ApiDeleteOptions.DEFAULT);

        var settings = new NamespaceControllerSettings(true, false, Optional.empty());
        try (var _ = NamespaceController.start(() -> all, settings, Duration.ZERO, () -> NOW)) {
            assertEventually(() ->
                    assertThat(names(namespaces.list("", ListOptions.ALL))).doesNotContain("port"));
        }
        assertThat(deleted).containsExactly(boats + target);
    }

    private void awaitAvailable() throws IOException {
        createService();
        register("a.example");
        assertEventually(() -> assertThat(condition()).startsWith("True"));
    }

    private String condition() {
        JsonNode condition =
                apis.get(name("", "v1.a.example"), "").tree().at("/status/conditions/0");
        return condition.path("status").asText()
                + " "
                + condition.path("reason").asText()
                + " "
                + condition.path("message").asText();
    }

    private void register(String group) throws IOException {
        String authority =
                Base64.getEncoder()
                        .encodeToString(
                                PemFiles.text(
                                                PemFiles.certificates(pki.authorityCertificate())
                                                        .getFirst())
                                        .getBytes(StandardCharsets.US_ASCII));
        createIn(
                apis,
                "",
                "{'metadata':{'name':'v1."
                        + group
                        + "'},'spec':{'group':'"
                        + group
                        + "','version':'v1','groupPriorityMinimum':1,'versionPriority':1,"
                        + "'caBundle':'"
                        + authority
                        + "','service':{'namespace':'default','name':'s','port':"
                        + server.getAddress().getPort()
                        + "}}}");
    }

    private ApiObject createService() {
        return create(
                resource("", "services"),
                "{'metadata':{'name':'s'},'spec':{'type':'ExternalName','externalName':'a.b'}}");
    }

    private String send(String method, String body) throws InterruptedException {
        return send("/apis/a.example/v1/namespaces/default/boats", method, body);
    }

    private String send(String path, String method, String body) throws InterruptedException {
        Map<String, List<String>> headers =
                Map.of("authorization", List.of("Bearer t"), "x-remote-user", List.of("root"));
        var exchange =
                new Exchange(
                        new Request(
                                method,
                                path,
                                Query.parse("a=b%20c"),
                                name -> headers.getOrDefault(name, List.of()),
                                headers::keySet,
                                new Credentials(List.of(), Optional.empty()),
                                "",
                                () -> body.getBytes(StandardCharsets.UTF_8)));
        exchange.setInfo(RequestInfoParser.parse(method, path, Query.parse("")));
        exchange.setUser(User.authenticated("jane", "", List.of("staff")));
        Reply reply = handler.handle(exchange);
        if (reply instanceof Reply.Full full) {
            return full.code() + " " + new String(full.body(), StandardCharsets.UTF_8);
        }
        var text = new StringBuilder();
        if (reply instanceof Reply.Chunked chunked) {
            chunked.source()
                    .writeTo(messages -> {
                        messages.stream().map(Message::text).forEach(text::append);
                        return true;
                    });
        }
        return reply.code() + " " + text;
    }

    private HttpsConfigurator configurator() throws Exception {
        var own = CertificateProfile.server("s", List.of("s.default.svc"));
        SSLContext context =
                ClientTls.trusting(
                        PemFiles.certificates(pki.authorityCertificate()),
                        Optional.of(pki.identity("server", own).read()));
        return new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = getSSLContext().getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        };
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        try (var out = exchange.getResponseBody()) {
            out.write(body);
        }
    }
}
