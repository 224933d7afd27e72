package io.leme.gateway.http.forward;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.leme.gateway.aggregation.RemoteServers;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.RuleListener;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A server behind a service, which accepts only the front proxy of the gateway.
abstract class AggregatedServerFixture extends EngineFixture {
    static final String LIST =
            "{'kind':'APIResourceList','groupVersion':'a.example/v1','resources':["
                    + "{'name':'boats','singularName':'boat','namespaced':true,'kind':'Boat',"
                    + "'verbs':['get','list']},"
                    + "{'name':'boats/status','namespaced':true,'kind':'Boat','verbs':['get']}]}";

    static final String BOATS = "/apis/a.example/v1/namespaces/default/boats";
    static final Map<String, String> SPDY = Map.of("x-stream-protocol-version", "v5");

    final Resource apis = resource("apiregistration.k8s.io", "apiservices");
    final List<Resource> found = new CopyOnWriteArrayList<>();
    final AtomicBoolean storeFailsOnce = new AtomicBoolean();
    final AtomicInteger charged = new AtomicInteger();
    final AtomicInteger statusEdits = new AtomicInteger();
    volatile String resourceList = LIST;
    volatile InetSocketAddress address;
    volatile Optional<ServiceBackend> simulated = Optional.empty();
    volatile User user = User.authenticated("jane", "", List.of("staff"));

    @TempDir Path folder;
    private PkiDirectory pki;
    HttpsServer server;
    RemoteServers servers;
    ResourceInformer informer;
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
        address = server.getAddress();
        startGateway();
    }

    private void startGateway() throws Exception {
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
                        new Resolver(),
                        (resource, name, edit) -> {
                            OptionalLong version = lookup.edit(resource, name, edit);
                            statusEdits.incrementAndGet();
                            return version;
                        },
                        () -> Optional.of(proxy.read()),
                        Clock.systemUTC(),
                        resources -> {
                            found.clear();
                            found.addAll(resources);
                        });
        servers.startChecks();
        informer = ResourceInformer.start(apis, new RuleListener(servers));
        handler =
                new ForwardingHandler(
                        servers,
                        each -> each.group().equals("apps"),
                        (_, connect) -> {
                            charged.incrementAndGet();
                            return connect.get();
                        },
                        _ -> Reply.text(200, "own"));
    }

    private final class Resolver implements ServiceResolver {
        @Override
        public InetSocketAddress resolve(ServiceReference service) {
            return address;
        }

        @Override
        public ServiceBackend backend(ServiceReference service) {
            return simulated.orElseGet(() -> new ServiceBackend.Network(address));
        }
    }

    @AfterEach
    void stop() {
        informer.close();
        servers.close();
        server.stop(0);
    }

    void awaitAvailable() {
        createService();
        register("a.example");
        assertEventually(() -> assertThat(condition()).startsWith("True"));
    }

    String condition() {
        JsonNode condition =
                apis.get(name("", "v1.a.example"), "").tree().at("/status/conditions/0");
        return condition.path("status").asText()
                + " "
                + condition.path("reason").asText()
                + " "
                + condition.path("message").asText();
    }

    String authority() {
        return Base64.getEncoder()
                .encodeToString(
                        PemFiles.text(PemFiles.certificates(pki.authorityCertificate()).getFirst())
                                .getBytes(StandardCharsets.US_ASCII));
    }

    void register(String group) {
        createIn(
                apis,
                "",
                "{'metadata':{'name':'v1."
                        + group
                        + "'},'spec':{'group':'"
                        + group
                        + "','version':'v1','groupPriorityMinimum':1,'versionPriority':1,"
                        + "'caBundle':'"
                        + authority()
                        + "','service':{'namespace':'default','name':'s','port':"
                        + server.getAddress().getPort()
                        + "}}}");
    }

    ApiObject createService() {
        return create(
                resource("", "services"),
                "{'metadata':{'name':'s'},'spec':{'type':'ExternalName','externalName':'a.b'}}");
    }

    String send(String method, String body) throws InterruptedException {
        return send(BOATS, method, body);
    }

    String send(String path, String method, String body) throws InterruptedException {
        return text(handle(path, method, body, Map.of()));
    }

    Reply handle(String path, String method, String body, Map<String, String> more) {
        Map<String, String> headers = new HashMap<>(more);
        headers.putAll(Map.of("authorization", "Bearer t", "x-remote-user", "root"));
        var exchange =
                new Exchange(
                        new Request(
                                method,
                                path + "?a=b%20c",
                                path,
                                Query.parse("a=b%20c"),
                                name -> Stream.ofNullable(headers.get(name)).toList(),
                                headers::keySet,
                                new Credentials(List.of(), Optional.empty()),
                                "/127.0.0.7:5",
                                () -> body.getBytes(StandardCharsets.UTF_8),
                                _ -> {},
                                _ -> {}));
        exchange.setInfo(RequestInfoParser.parse(method, path, Query.parse("")));
        exchange.setUser(user);
        exchange.setAuditId("id-7");
        return handler.handle(exchange);
    }

    static String text(Reply reply) throws InterruptedException {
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

    SSLContext tls() throws Exception {
        return tls("server", List.of("s.default.svc"));
    }

    SSLContext tls(String file, List<String> names) throws Exception {
        return ClientTls.trusting(
                PemFiles.certificates(pki.authorityCertificate()),
                Optional.of(pki.identity(file, CertificateProfile.server("s", names)).read()));
    }

    private HttpsConfigurator configurator() throws Exception {
        return new HttpsConfigurator(tls()) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = getSSLContext().getDefaultSSLParameters();
                wanted.setNeedClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        };
    }

    static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        try (var out = exchange.getResponseBody()) {
            out.write(body);
        }
    }
}
