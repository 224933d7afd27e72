package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import io.leme.client.LemeClient;
import io.leme.client.config.TlsMaterial;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.RawClient;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Gateways on one store, with an audit log of all bodies. The user `NAME` has the token
/// `NAME-token`.
final class KeyCluster implements AutoCloseable {
    static final String ROOT = "root";
    static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

    private static final JsonMapper JSON = new JsonMapper();
    private static final String POLICY =
            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level:"
                    + " None, users: ['system:apiserver']}, {level:"
                    + " RequestResponse}]}";

    private final Closer closer = new Closer();
    private final Path folder;
    private final TestStore member;
    private final String endpoint;
    private final LemeClient store;
    private final ConfiguredGateway first;
    private final RawClient http;
    private int names;

    KeyCluster(Path folder, String... flags) throws Exception {
        this.folder = folder;
        this.member = closer.add(new TestStore(folder.resolve("store")));
        this.endpoint = member.endpoint();
        this.store = closer.add(LemeClient.builder().endpoints(endpoint).build());
        Files.writeString(folder.resolve("policy.yaml"), POLICY);
        Files.writeString(
                folder.resolve("tokens"),
                """
                root-token,root,0,system:masters
                alice-token,alice,1
                bob-token,bob,2
                carol-token,carol,3,kv.leme.io:namespace:of-carol
                """);
        this.first =
                gateway(
                        Stream.concat(
                                        Stream.of(flags),
                                        Stream.of(
                                                "--audit-policy-file="
                                                        + folder.resolve("policy.yaml"),
                                                "--audit-log-path=" + folder.resolve("audit.log")))
                                .toArray(String[]::new));
        this.http = closer.add(RawClient.withoutCertificate(Files.readString(first.kubeconfig())));
    }

    /// Starts a further gateway, which is closed with the cluster.
    ConfiguredGateway gateway(String... flags) throws Exception {
        return gatewayOn(endpoint, flags);
    }

    /// Starts a further gateway that calls the member without a network, as in `leme up`.
    ConfiguredGateway gatewayInProcess(String... flags) throws Exception {
        return gatewayOn(member.inProcessEndpoint(), flags);
    }

    /// Starts a further gateway that reaches the store at this URL, such as that of a proxy.
    ConfiguredGateway gatewayOn(String way, String... flags) throws Exception {
        Path data = folder.resolve("gateway-" + ++names);
        Stream<String> all =
                Stream.concat(
                        Stream.of(flags),
                        Stream.of(
                                "--token-auth-file=" + folder.resolve("tokens"),
                                "--authorization-mode=RBAC"));
        return closer.add(new ConfiguredGateway(data, way, all.toArray(String[]::new)));
    }

    ConfiguredGateway first() {
        return first;
    }

    String endpoint() {
        return endpoint;
    }

    /// A client of the store itself.
    LemeClient store() {
        return store;
    }

    String auditLog() throws IOException {
        return Files.readString(folder.resolve("audit.log"));
    }

    String newNamespace() throws Exception {
        return createNamespace("team-" + ++names);
    }

    String createNamespace(String name) throws Exception {
        create("/api/v1/namespaces", "{'metadata': {'name': '%s'}}".formatted(name));
        return name;
    }

    /// Posts JSON with single quotes.
    JsonNode create(String path, String object) throws Exception {
        return json(first.send("POST", path, object.replace('\'', '"')));
    }

    /// Binds a cluster role in a namespace, and waits until the user has a verb on keys there.
    void bind(String user, String namespace, String role, String verb) throws Exception {
        create(
                RBAC + "/namespaces/" + namespace + "/rolebindings",
                ("{'metadata': {'name': '%s'}, 'roleRef': {'kind':"
                                + " 'ClusterRole', 'name': '%s'}, 'subjects': [{'kind': 'User',"
                                + " 'name': '%s'}]}")
                        .formatted(user.replace(':', '-'), role, user));
        awaitAllowed(user, namespace, verb, "keys", "kv.leme.io");
    }

    void awaitAllowed(String user, String namespace, String verb, String resource, String group) {
        String review =
                ("{'spec': {'user': '%s', 'resourceAttributes': {'namespace':"
                                + " '%s', 'verb': '%s', 'resource': '%s', 'group': '%s', 'name':"
                                + " 'named'}}}")
                        .formatted(user, namespace, verb, resource, group);
        assertEventually(() ->
                assertThat(
                                create("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
                                        .at("/status/allowed")
                                        .asBoolean())
                        .isTrue());
    }

    HttpResponse<String> send(
            String user, String method, String path, String body, String... headers)
            throws Exception {
        return http.http()
                .send(
                        request(user, path, headers)
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    /// Sends as a member of `system:masters`.
    HttpResponse<String> admin(String method, String path, String body, String... headers)
            throws Exception {
        return send(ROOT, method, path, body, headers);
    }

    JsonNode get(String path) throws Exception {
        return json(admin("GET", path, ""));
    }

    /// @return its revision
    long put(String path, String value) throws Exception {
        return json(admin("PUT", path, value)).path("revision").asLong();
    }

    HttpClient http() {
        return http.http();
    }

    HttpRequest.Builder request(String user, String path, String... headers) {
        var request =
                HttpRequest.newBuilder(URI.create(http.url() + path))
                        .header("Authorization", "Bearer " + user + "-token");
        return headers.length == 0 ? request : request.headers(headers);
    }

    /// The lines of a watch that has been established.
    Iterator<String> watch(String user, String path, String... headers) throws Exception {
        HttpResponse<Stream<String>> response =
                http.http()
                        .send(
                                request(user, path, headers).build(),
                                HttpResponse.BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return closer.add(response.body()).iterator();
    }

    LemeClient client(String user, String namespace) {
        return client(first, "namespace/" + namespace, user + "-token");
    }

    LemeClient client(ConfiguredGateway gateway, String name, String password) {
        Path authority = gateway.kubeconfig().resolveSibling("pki/ca.crt");
        return closer.add(
                LemeClient.builder()
                        .endpoints(gateway.url())
                        .tls(new TlsMaterial(authority, null, null, null))
                        .user(name, password)
                        .build());
    }

    /// Posts over HTTP/1.1 as the administrator, and leaves the response to the caller.
    Socket postRaw(String path, String body) throws Exception {
        return postRaw(first, path, body);
    }

    Socket postRaw(ConfiguredGateway gateway, String path, String body) throws Exception {
        URI url = URI.create(gateway.url());
        Socket socket =
                gateway.client()
                        .http()
                        .sslContext()
                        .getSocketFactory()
                        .createSocket(url.getHost(), url.getPort());
        String request =
                String.join(
                        "\r\n",
                        "POST " + path + " HTTP/1.1",
                        "Host: a",
                        "Authorization: Bearer root-token",
                        "Content-Length: " + body.length(),
                        "",
                        body);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    /// One connection of gRPC, with header fields as names and values in turn.
    Channel channel(ConfiguredGateway gateway, String... fields) throws IOException {
        File authority = gateway.kubeconfig().resolveSibling("pki/ca.crt").toFile();
        ManagedChannel channel =
                Grpc.newChannelBuilder(
                                URI.create(gateway.url()).getAuthority(),
                                TlsChannelCredentials.newBuilder().trustManager(authority).build())
                        .build();
        closer.add(
                (AutoCloseable) () -> channel.shutdownNow().awaitTermination(1, TimeUnit.MINUTES));
        var headers = new Metadata();
        for (int i = 0; i < fields.length; i += 2) {
            headers.put(
                    Metadata.Key.of(fields[i], Metadata.ASCII_STRING_MARSHALLER), fields[i + 1]);
        }
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    static JsonNode json(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return parse(response.body());
    }

    static JsonNode parse(String text) throws IOException {
        return JSON.readTree(text);
    }

    @Override
    public void close() {
        closer.close();
    }
}
