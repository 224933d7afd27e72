package io.leme.bench.compare;

import static io.leme.testbed.http.HttpProtocol.HTTP_2;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Target;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.LongFunction;

/// Puts over HTTP/2: through the REST API of a gateway, or else through etcd's JSON gateway.
record RestPutWorkload(LocalCluster cluster, int connectionCount, KeyGenerator keys)
        implements Workload {
    /// Connects for each run, because a server may close connections while others take their turns.
    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException {
        Target target = cluster.target();
        List<ApiEndpoint> servers = new ArrayList<>();
        for (URI url : target.endpoints()) {
            servers.add(ApiEndpoint.of(url, target.tls().orElseThrow()));
        }
        try (var connections = ApiCaller.open(servers, HTTP_2, connectionCount, 1)) {
            var puts = connections.load(cluster.hasGateway() ? rawPuts() : jsonPuts());
            return RunResult.of(new LoadDriver(puts, pace, phases).run(meter));
        }
    }

    private LongFunction<OutgoingRequest> rawPuts() {
        byte[] value = keys.value(0).toByteArray();
        return sequence ->
                new OutgoingRequest(
                        HttpMethod.PUT,
                        "/kv/default/" + keys.key(sequence).toStringUtf8(),
                        value,
                        "application/octet-stream",
                        "application/json",
                        true);
    }

    private LongFunction<OutgoingRequest> jsonPuts() {
        Base64.Encoder base64 = Base64.getEncoder();
        String start =
                "{\"value\":\""
                        + base64.encodeToString(keys.value(0).toByteArray())
                        + "\",\"key\":\"";
        return sequence ->
                OutgoingRequest.post(
                        "/v3/kv/put",
                        start + base64.encodeToString(keys.key(sequence).toByteArray()) + "\"}");
    }
}
