package io.leme.testbed.cluster;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A gateway in front of a store, and an ordinary user of the keys of its namespace `default`.
///
/// @param target the gateway's port, with the user's certificate
record KeysGateway(LocalApiServer server, Target target) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String BINDINGS =
            "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings";
    private static final String EDITOR =
            """
            {"metadata":{"name":"bench"},"roleRef":{"kind":"ClusterRole","name":"edit"},
             "subjects":[{"kind":"User","name":"bench"}]}
            """;

    /// Returns when the user can read keys.
    static KeysGateway start(Path home, Target store, List<String> javaOptions)
            throws IOException, InterruptedException {
        var keys = PkiDirectory.open(home.resolve("pki"), Clock.systemUTC(), new SecureRandom());
        IdentityFiles user = keys.identity("bench", CertificateProfile.client("bench"));
        var tls =
                new Target.Tls(
                        keys.authorityCertificate(),
                        Optional.of(user.certificate()),
                        Optional.of(user.key()));
        int port = ServerPorts.next();
        var target = new Target(List.of(ServerPorts.url("https", port)), Optional.of(tls));
        return Startup.run(closer -> {
            var server =
                    closer.add(LocalApiServer.gateway(home, store, port, javaOptions, List.of()));
            try (ApiCaller administrator = server.awaitReady().endpoint().connect();
                    var connections = Connections.open(target, 1)) {
                administrator.awaitStatus(
                        OutgoingRequest.post(BINDINGS, EDITOR), TIMEOUT, 201, 404, 503);
                var endpoint = new GrpcEndpoint("gateway", connections);
                var read =
                        RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();
                if (!Polling.until(
                        TIMEOUT,
                        () -> endpoint.call(KVGrpc.getRangeMethod(), read, TIMEOUT).isAnswered())) {
                    var _ = connections.revision(TIMEOUT);
                }
            } catch (StatusRuntimeException refused) {
                throw new IOException(server.explain("no key can be read: " + refused), refused);
            }
            return new KeysGateway(server, target);
        });
    }
}
