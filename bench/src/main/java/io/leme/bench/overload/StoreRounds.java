package io.leme.bench.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

/// Prepares the scenarios that go to the store's own port.
record StoreRounds(LocalApiServer server) {
    private static final int TXNS_IN_FLIGHT = 8;
    private static final int VALUE_BYTES = 256;
    private static final int PUT_BYTES = 1_000_000;
    private static final int MANY_CONNECTIONS = 10;

    ScenarioRounds.Round jsonRange(int keys) throws IOException, InterruptedException {
        try (Connections connections = Connections.open(store(), 1)) {
            var filled = new KeyGenerator("/range/", keys, VALUE_BYTES);
            Loads.fill(connections, filled, TXNS_IN_FLIGHT).require("filling the store");
        }
        String body =
                "{\"key\":\"%s\",\"range_end\":\"%s\"}"
                        .formatted(base64("/range/"), base64("/range0"));
        var range = OutgoingRequest.post("/v3/kv/range", body);
        ApiEndpoint admin = server.endpoint();
        var json = new ApiEndpoint("store", url(), admin.trust(), admin.client(), Map.of());
        return (_, outcomes) -> {
            try (var caller = json.connect(HttpProtocol.HTTP_1_1, 1, 1)) {
                outcomes.send(caller, 1, _ -> range);
            }
        };
    }

    /// gRPC has no HTTP/1.1, so those rounds differ by using many connections.
    ScenarioRounds.Round largePuts(int puts) {
        // Zeros, because other values would soon exceed the quota of the store.
        ByteString value = ByteString.copyFrom(new byte[PUT_BYTES]);
        PutRequest put = Loads.putRequest(ByteString.copyFromUtf8("/large"), value);
        return (protocol, outcomes) -> {
            int count = protocol == HttpProtocol.HTTP_2 ? 1 : MANY_CONNECTIONS;
            try (Connections connections = Connections.open(store(), count)) {
                Load load = GrpcLoad.of(connections, KVGrpc.getPutMethod(), _ -> put);
                Load counting =
                        load.through((on, i, done) -> load.start(on, i, counted(outcomes, done)));
                FixedCountRun run = FixedCountRun.of(counting, puts, puts);
                run.start();
                Outcomes.await(run);
            }
        };
    }

    private static String base64(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(UTF_8));
    }

    private static Load.Done counted(Outcomes outcomes, Load.Done done) {
        long start = System.nanoTime();
        Consumer<Status> end =
                status -> {
                    outcomes.add(status.getCode().name(), status, start);
                    done.succeeded();
                };
        return Load.Done.of(
                () -> end.accept(Status.OK), cause -> end.accept(Status.fromThrowable(cause)));
    }

    /// With the gateway's certificate, because the store accepts writes with no other.
    private Target store() throws IOException {
        var tls =
                new Target.Tls(
                        server.file("pki/ca.crt"),
                        Optional.of(server.file("pki/gateway.crt")),
                        Optional.of(server.file("pki/gateway.key")));
        return new Target(List.of(url()), Optional.of(tls));
    }

    private URI url() throws IOException {
        var endpoints = new Properties();
        endpoints.load(new StringReader(Files.readString(server.file("endpoints.properties"))));
        return URI.create(endpoints.getProperty("store", ""));
    }
}
