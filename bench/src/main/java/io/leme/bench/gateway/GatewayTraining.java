package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.ApiLoad;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sends the verbs, encodings and sizes of real clients, each a fixed number of times, so that a
/// busy machine records the same profiles as an idle one. A method gets a profile after a few
/// hundred calls.
///
/// What it creates stays in the server.
record GatewayTraining(LoadSession session, ApiCaller client, int divisor) {
    private static final LoadSession.Shape GO = new LoadSession.Shape(HttpProtocol.HTTP_2, 8, 2);

    private static final int SMALL_PODS = 600;
    private static final int LARGE_PODS = 100;
    private static final int STATUS_PATCHES = 500;
    private static final int PROTOBUF_WATCHERS = 3;
    private static final int CUSTOM_OBJECTS = 50;
    private static final int LISTS = 20;

    /// The number of each other kind of request.
    private static final int REQUESTS = 300;

    private static final List<String> LIST_QUERIES =
            List.of(
                    "limit=100",
                    "labelSelector=tier%3Dtier-01",
                    "fieldSelector=spec.nodeName%3Dnode-000001");
    private static final String DISCOVERY =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    /// @param divisor of all counts; 1 for the whole training
    /// @throws IllegalStateException if a request fails
    /// @throws IOException if a watcher misses an event
    static void run(ApiEndpoint endpoint, int divisor) throws IOException, InterruptedException {
        // The session deletes nothing from a server that does not outlive the run.
        var server =
                new ExternalApiServer(endpoint, List.of(), Map.of(), Optional.of(new Closer()));
        try (var closer = new Closer()) {
            var results = new ResultCollector(_ -> {});
            var session = new LoadSession(server, GO, GO.connections(), results, closer);
            new GatewayTraining(session, closer.add(session.connectWithGzip()), divisor).sendAll();
        }
    }

    private void sendAll() throws IOException, InterruptedException {
        client.require(
                "discovery",
                2,
                i -> OutgoingRequest.get(i == 0 ? "/api" : "/apis").accepting(DISCOVERY));
        BenchNamespace other = BenchNamespace.create(session.namespace().caller());
        var small = DeploymentPods.prepare(other, count(SMALL_PODS), ReplicaSetPods.SMALL_BYTES);
        client.require(
                "creates",
                small.count(),
                i -> i % 2 == 0 ? small.create(i) : small.createUnnamed(i));
        var pods =
                DeploymentPods.prepare(
                        session.namespace(), count(LARGE_PODS), ReplicaSetPods.LARGE_BYTES);
        patchStatuses(pods);
        require("gets", client.load(i -> OutgoingRequest.protobufGet(pods.path(i % pods.count()))));
        require("applies", session.applies(client, count(CUSTOM_OBJECTS), new Closer()));
        require("renewals of leases", session.protobufRenewals());
        sendJson();
        client.require("lists", count(LISTS), this::list);
        client.require("deletes", pods.count(), pods::delete);
    }

    private void patchStatuses(DeploymentPods pods) throws IOException, InterruptedException {
        pods.startAll(client);
        var list = OutgoingRequest.protobufGet(pods.collection());
        try (var watchers = NamespaceWatchers.open(session, list, PROTOBUF_WATCHERS, _ -> {});
                ApiCaller jsonWatcher = session.connect(1)) {
            jsonWatcher.send(0, OutgoingRequest.get(pods.collection() + "?watch=true"), 0, _ -> {});
            pods.probes(client).times(count(STATUS_PATCHES)).require("patches");
            Optional<String> failure = watchers.awaitChanges(count(STATUS_PATCHES));
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
        }
    }

    /// As kubectl and the clients of other languages, some of which use HTTP/1.1.
    private void sendJson() throws IOException, InterruptedException {
        require("creates in JSON", session.load("create"));
        DeploymentPods pods = session.pods();
        ApiEndpoint endpoint = session.namespace().caller().endpoint();
        try (ApiCaller old = endpoint.connect(HttpProtocol.HTTP_1_1, GO.connections(), 1)) {
            require("gets in JSON", old.load(pod -> OutgoingRequest.get(pods.path(pod))));
            require("updates in JSON", old.load(pod -> pods.replace(pod, 1)));
        }
        String label = "{\"metadata\":{\"labels\":{\"patched\":\"yes\"}}}";
        require("merge patches", client.load(i -> OutgoingRequest.mergePatch(pods.path(i), label)));
    }

    private OutgoingRequest list(long number) {
        String path =
                session.pods().collection()
                        + "?"
                        + LIST_QUERIES.get((int) (number % LIST_QUERIES.size()));
        if (number == 0) {
            return OutgoingRequest.get(path).accepting(OutgoingRequest.TABLE);
        }
        return number % 2 == 0 ? OutgoingRequest.get(path) : OutgoingRequest.protobufGet(path);
    }

    private void require(String what, ApiLoad load) throws InterruptedException {
        load.times(count(REQUESTS)).require(what);
    }

    private int count(int whole) {
        return Math.ceilDiv(whole, divisor);
    }
}
