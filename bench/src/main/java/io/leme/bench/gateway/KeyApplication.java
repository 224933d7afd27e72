package io.leme.bench.gateway;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// An application that uses keys through etcd's client, with the token of a service account.
public final class KeyApplication {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String BINDING =
            """
            {"metadata":{"name":"keys"},"roleRef":{"kind":"ClusterRole","name":"leme:keys"},
             "subjects":[{"kind":"ServiceAccount","name":"default"}]}
            """;

    private KeyApplication() {}

    /// Creates a namespace whose service account may use its keys, and logs in as that account.
    ///
    /// @return the gateways with the account's token, once each of them accepts it
    public static Target create(ApiEndpoint administrator, Target gateways)
            throws IOException, InterruptedException {
        String password;
        try (ApiCaller caller = administrator.connect()) {
            BenchNamespace namespace = BenchNamespace.create(caller);
            String bindings = namespace.path("rbac.authorization.k8s.io/v1", "rolebindings");
            caller.call(OutgoingRequest.post(bindings, BINDING), 201);
            var request =
                    OutgoingRequest.post(namespace.path("serviceaccounts/default/token"), "{}");
            password = caller.call(request, 201).json().at("/status/token").asText();
        }
        var login = AuthenticateRequest.newBuilder().setName("application").setPassword(password);
        Target application;
        try (var first = Connections.open(gateways, 1)) {
            var auth = AuthGrpc.newBlockingStub(first.get(0)).withDeadlineAfter(TIMEOUT);
            var headers = Map.of("token", auth.authenticate(login.build()).getToken());
            application = new Target(gateways.endpoints(), gateways.tls(), headers);
        }
        for (var url : gateways.endpoints()) {
            var one = new Target(List.of(url), application.tls(), application.headers());
            try (var connection = Connections.open(one, 1)) {
                if (!Polling.until(TIMEOUT, () -> reads(connection))) {
                    throw new IOException(url + " refuses the service account");
                }
            }
        }
        return application;
    }

    /// A gateway refuses until it has seen the binding.
    private static boolean reads(Connections connection) {
        try {
            return connection.revision(TIMEOUT) > 0;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }
}
