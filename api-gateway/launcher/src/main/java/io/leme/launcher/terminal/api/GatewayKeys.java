package io.leme.launcher.terminal.api;

import io.leme.client.LemeClient;
import io.leme.client.LemeClientBuilder;
import io.leme.client.config.CallObserver;
import io.leme.client.config.Endpoint;
import io.leme.client.config.TlsMaterial;
import io.leme.client.error.ErrorCode;
import io.leme.common.net.ConnectionFailure;
import io.leme.common.tls.Identity;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.gateway.kubeconfig.KubeconfigCluster;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.webhook.WebhookClient.AuthorizationHeader;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Opens the Java client on a gateway, with the server and the credentials of a kubeconfig.
public final class GatewayKeys {
    public static final String NO_SERVER =
            "Start 'leme up' or 'leme store', or name a server with --data-dir, --kubeconfig or"
                    + " --endpoints.";

    static final String NAMESPACE_HEADER = "leme-namespace";

    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

    private GatewayKeys() {}

    /// Selects a namespace for the calls of a client that has its own credentials.
    public static CallObserver inNamespace(String name) {
        return (_, _) -> new CallHeaders(Map.of(NAMESPACE_HEADER, name), () -> "");
    }

    /// @param headers for each call
    static LemeClient connect(
            LemeClientBuilder builder,
            ClientKubeconfig config,
            Map<String, List<String>> headers,
            Terminal terminal) {
        KubeconfigCluster cluster = config.cluster();
        HttpUrl server = cluster.server();
        if (!server.path().matches("/?")) {
            throw new TerminalFailure(
                    "gRPC can't reach the keys of a server with a path: " + server);
        }
        if (config.hasProxy()) {
            throw new TerminalFailure(
                    "commands on keys can't follow the kubeconfig's proxy-url",
                    "Use a context without proxy-url, or curl with --proxy.");
        }
        requireListening(server);
        WebhookUser user =
                config.credentials(
                        config.execPlugin().map(each -> ExecCredentials.of(each, terminal)));
        var call = new CallHeaders(single(headers), user.authorization());
        var security = server.isSecure() ? Endpoint.Security.TLS : Endpoint.Security.PLAIN;
        builder.endpoints(List.of(new Endpoint(server.host(), server.port(), security)))
                .observer((_, _) -> call);
        String name = cluster.serverName().isEmpty() ? null : cluster.serverName();
        var tls =
                new TlsMaterial(
                        null, null, null, ClientTls.trustManager(cluster.authorities()), name);
        Optional<Identity> identity = user.identity().get();
        try {
            return identity.isPresent()
                    ? build(builder, tls, identity.get())
                    : builder.tls(tls).build();
        } catch (IOException | IllegalArgumentException e) {
            throw new TerminalFailure("can't use the kubeconfig's client certificate: " + e);
        }
    }

    /// The client would try until its timeout, as is right only while a store elects a leader.
    private static void requireListening(HttpUrl server) {
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(server.host(), server.port()), CONNECT_TIMEOUT_MILLIS);
        } catch (IOException e) {
            throw new TerminalFailure(
                    "can't connect to " + server + ": " + ConnectionFailure.describe(e), NO_SERVER);
        }
    }

    /// The client takes a certificate only from a file. This one is private, and is deleted as soon
    /// as it has been read.
    private static LemeClient build(LemeClientBuilder builder, TlsMaterial tls, Identity identity)
            throws IOException {
        Path file = Files.createTempFile("leme-client", ".pem");
        try {
            String chain = PemFiles.bundle(identity.chain());
            Files.writeString(file, chain + PemFiles.text(identity.key()));
            return builder.tls(tls.withIdentity(file, file)).build();
        } finally {
            Files.delete(file);
        }
    }

    private static Map<String, String> single(Map<String, List<String>> headers) {
        Map<String, String> single = new HashMap<>();
        headers.forEach((name, values) -> {
            if (values.size() != 1
                    || !name.matches("[-\\w.]+")
                    || !values.getFirst().matches("\\p{Print}*")) {
                throw new TerminalFailure("for keys, " + name + " must be one value in ASCII");
            }
            single.put(name.toLowerCase(Locale.ROOT), values.getFirst());
        });
        return single;
    }

    /// Asks for the token at each call, because its file may be rotated.
    private record CallHeaders(Map<String, String> fixed, AuthorizationHeader authorization)
            implements CallObserver.Call {
        @Override
        public Map<String, String> headers() {
            try {
                Map<String, String> all = new HashMap<>(fixed);
                all.put("authorization", authorization.value());
                all.remove("authorization", "");
                return all;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void end(@Nullable ErrorCode code) {}
    }
}
