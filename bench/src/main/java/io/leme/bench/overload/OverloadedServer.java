package io.leme.bench.overload;

import io.leme.bench.run.BenchCommand;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A `leme up` and its two users, each with its own namespace and connection.
record OverloadedServer(LocalApiServer server, BenchNamespace heavy, BenchNamespace ordinary) {
    private static final String BINDINGS = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";

    /// The heap after a full collection, and the resident memory; -1 if unknown.
    record MemoryUse(long heapBytes, long residentBytes) {
        static final MemoryUse UNKNOWN = new MemoryUse(-1, -1);
    }

    /// @param closer ends the server and the connections
    static OverloadedServer start(BenchCommand command, Closer closer)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(command.javaOptions());
        if (!command.line().text("--heap").equals("default")) {
            options.addFirst("-Xmx" + command.line().text("--heap"));
        }
        var server = closer.add(LocalApiServer.up(command.tempDirectory(), options));
        try (ApiCaller admin = server.endpoint().connect()) {
            return new OverloadedServer(
                    server, createUser(admin, closer), createUser(admin, closer));
        }
    }

    /// Creates a service account with all permissions. The administrator would not do, because its
    /// group is exempt from limits.
    private static BenchNamespace createUser(ApiCaller admin, Closer closer)
            throws IOException, InterruptedException {
        BenchNamespace namespace = BenchNamespace.create(admin);
        String binding =
                """
                {"metadata":{"name":"%1$s"},"roleRef":{"kind":"ClusterRole","name":\
                "cluster-admin"},"subjects":[{"kind":"ServiceAccount","name":"default",\
                "namespace":"%1$s"}]}\
                """
                        .formatted(namespace.name());
        admin.call(OutgoingRequest.post(BINDINGS, binding), 201);
        var request =
                OutgoingRequest.post(
                        namespace.path("serviceaccounts/default/token"),
                        "{\"spec\":{\"expirationSeconds\":2592000}}");
        String token = admin.call(request, 201).json().at("/status/token").asText();
        ApiCaller user = closer.add(admin.endpoint().withToken(token).connect().reconnecting());
        user.awaitStatus(
                OutgoingRequest.get(namespace.path("configmaps")), ApiCaller.PATIENCE, 200, 403);
        return new BenchNamespace(user, namespace.name());
    }

    /// Connects as the heavy user: once for HTTP/2, and for each request in flight for HTTP/1.1.
    ApiCaller connect(HttpProtocol protocol, int inFlight)
            throws IOException, InterruptedException {
        ApiEndpoint user = heavy.caller().endpoint();
        if (protocol == HttpProtocol.HTTP_1_1) {
            return user.connect(protocol, inFlight, 1);
        }
        return Startup.run(closer -> {
            ApiCaller caller = closer.add(user.connect(protocol, 1, inFlight));
            // The server's limit of streams is known only after a response.
            caller.call(OutgoingRequest.get("/livez"), 200);
            return caller;
        });
    }

    /// Causes a full collection.
    MemoryUse memory() {
        long resident = server.largestResidentBytes();
        return server.process().isAlive()
                ? new MemoryUse(server.liveHeapBytes(), resident)
                : MemoryUse.UNKNOWN;
    }

    static String mebibytes(long bytes) {
        return bytes < 0 ? "-" : Long.toString(bytes >> 20);
    }

    /// Prints and saves the results of a command, and returns its exit status.
    static int publish(BenchCommand command, String file, String load, ResultCollector results) {
        String heap =
                (command.line().text("--heap") + " " + command.line().text("--java-opts")).strip();
        String text =
                "%s; %s; heap %s%n%s".formatted(command.machine(), load, heap, results.text());
        System.out.print(text);
        command.write(file, text);
        return results.passed() ? 0 : 1;
    }
}
