package io.leme.bench.gateway;

import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Load;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Sends the verbs, encodings and sizes of real clients, each a fixed number of times, so that a
/// busy machine records the same profiles as an idle one. A method gets a profile after a few
/// hundred calls.
///
/// What it creates stays in the server.
public record GatewayTraining(LoadSession session, HttpConnections client, int divisor) {
    private static final GatewayPlan.Client GO = new GatewayPlan.Client(HttpProtocol.HTTP_2, 8, 2);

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
                    "labelSelector=tier%3Dtier-1",
                    "fieldSelector=spec.nodeName%3Dnode-000001");
    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
    private static final String DISCOVERY =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    /// @param divisor of all counts; 1 for the whole training
    /// @throws IllegalStateException if a request fails
    /// @throws IOException if a watcher misses an event
    public static void run(ApiEndpoint endpoint, int divisor)
            throws IOException, InterruptedException {
        LoadSession session =
                LoadSession.open(
                        ExternalApiServer.running(endpoint, List.of()),
                        GO,
                        new ResultCollector(_ -> {}));
        // The session itself would delete its objects when it is closed.
        try (var _ = session.connections();
                var client = session.openWithGzip(GO)) {
            new GatewayTraining(session, client, divisor).sendAll();
        }
    }

    private void sendAll() throws IOException, InterruptedException {
        client.require(
                "discovery",
                2,
                number -> OutgoingRequest.get(number == 0 ? "/api" : "/apis").accepting(DISCOVERY));
        createSmallPods();
        var pods =
                DeploymentPods.prepare(
                        session.namespace(), count(LARGE_PODS), ReplicaSetPods.LARGE_BYTES);
        patchStatuses(pods);
        client.require(
                "gets",
                count(REQUESTS),
                number -> OutgoingRequest.protobufGet(pods.path(number % pods.count())));
        var applies = new CustomApplies(session, count(CUSTOM_OBJECTS));
        applies.start(client);
        client.require("applies", count(REQUESTS), _ -> applies.next());
        var leases = new LeaseRenewals(session.namespace(), 1, true);
        require("renewals of leases", session.load(leases));
        sendJson();
        client.require("lists", count(LISTS), this::list);
        client.require("deletes", pods.count(), pods::delete);
    }

    private void createSmallPods() throws IOException, InterruptedException {
        BenchNamespace namespace = BenchNamespace.create(session.connections());
        var pods = DeploymentPods.prepare(namespace, count(SMALL_PODS), ReplicaSetPods.SMALL_BYTES);
        client.require(
                "creates",
                pods.count(),
                pod -> pod % 2 == 0 ? pods.create(pod) : pods.createUnnamed(pod));
    }

    private void patchStatuses(DeploymentPods pods) throws IOException, InterruptedException {
        try (var patches = StatusPatches.start(session, client, pods, PROTOBUF_WATCHERS);
                HttpConnections jsonWatcher = session.connector().open(1, 1)) {
            String watch = session.namespace().pods() + "?watch=true";
            jsonWatcher
                    .load(_ -> OutgoingRequest.get(watch))
                    .start(0, 0, Load.Done.of(() -> {}, _ -> {}));
            client.require("status patches", count(STATUS_PATCHES), _ -> patches.next());
            Optional<String> failure = patches.awaitEffects(count(STATUS_PATCHES));
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
        }
    }

    /// As kubectl and the clients of other languages, some of which use HTTP/1.1.
    private void sendJson() throws IOException, InterruptedException {
        require("creates in JSON", session.load(session.pods().creating()));
        var connector = new HttpConnector(session.server().endpoint(), HttpProtocol.HTTP_1_1);
        try (HttpConnections connections = connector.open(GO.connections(), 1)) {
            require("gets in JSON", new HttpLoad(connections, session.pods().reading()));
            require("updates in JSON", new HttpLoad(connections, session.pods().updating()));
        }
        client.require("merge patches", count(REQUESTS), this::label);
    }

    private OutgoingRequest label(long pod) {
        return OutgoingRequest.patch(
                session.namespace().pods() + "/" + RequestBodies.podName(pod),
                "application/merge-patch+json",
                "{\"metadata\":{\"labels\":{\"patched\":\"yes\"}}}");
    }

    private OutgoingRequest list(long number) {
        String path =
                session.namespace().pods()
                        + "?"
                        + LIST_QUERIES.get((int) (number % LIST_QUERIES.size()));
        if (number == 0) {
            return OutgoingRequest.get(path).accepting(TABLE);
        }
        return number % 2 == 0 ? OutgoingRequest.get(path) : OutgoingRequest.protobufGet(path);
    }

    private void require(String what, HttpLoad load) throws InterruptedException {
        load.times(count(REQUESTS)).require(what);
    }

    private int count(int whole) {
        return Math.ceilDiv(whole, divisor);
    }
}
