package io.leme.bench.growth;

import static io.leme.bench.growth.GrowthRow.Scaling.BYSTANDERS;
import static io.leme.bench.growth.TimedOperation.check;
import static io.leme.bench.growth.TimedOperation.checkCount;
import static io.leme.bench.growth.TimedOperation.time;

import io.leme.bench.gateway.BenchNamespace;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchLines;
import io.leme.testbed.load.Polling;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Consumer;

/// The rows of an API server.
public final class ApiGrowth {
    public static final List<GrowthRow<ApiGrowth>> ROWS =
            List.of(
                    new GrowthRow<>(
                            "label-watches", BYSTANDERS, 500, "watches", ApiGrowth::labelWatches),
                    new GrowthRow<>("namespace", BYSTANDERS, 30, "kinds", ApiGrowth::namespace),
                    new GrowthRow<>(
                            "definitions", BYSTANDERS, 100, "definitions", ApiGrowth::definitions));

    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);
    private static final int DEFINITION_BYTES = 50_000;
    private static final int NAMESPACES = 40;
    private static final int KINDS_PER_GROUP = 10;
    private static final int WATCHES_PER_CONNECTION = 90;

    private final ApiServer server;
    private final Closer closer;
    private final Consumer<String> progress;
    private final Consumer<String> remarks;
    private final HttpConnector connector;
    private final HttpConnections connections;
    private int kinds;

    private ApiGrowth(
            ApiServer server, Closer closer, Consumer<String> progress, Consumer<String> remarks)
            throws IOException, InterruptedException {
        this.server = server;
        this.closer = closer;
        this.progress = progress;
        this.remarks = remarks;
        this.connector = new HttpConnector(server.endpoint(), HttpProtocol.HTTP_2);
        this.connections = closer.add(connector.open(1, 4));
    }

    /// @param source must start a new server each time
    /// @param remarks receives results that are not times
    public static GrowthRun.Contender<ApiGrowth> contender(
            String name, ServerSource source, Consumer<String> progress, Consumer<String> remarks) {
        Consumer<String> named = text -> remarks.accept(name + ": " + text);
        return new GrowthRun.Contender<>(
                name,
                source instanceof ServerSource.Shell,
                closer -> new ApiGrowth(closer.add(source.open()), closer, progress, named));
    }

    private TimedOperation labelWatches(int size) throws IOException, InterruptedException {
        String maps = namespaceWithConfigMaps().configMaps();
        var watching = closer.add(connector.open(Math.ceilDiv(size, WATCHES_PER_CONNECTION), 1));
        List<WatchLines> others = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            others.add(watch(watching, i, maps + "?labelSelector=app%3Dother-" + i + "&"));
        }
        WatchLines own = watch(connections, 0, maps + "?labelSelector=app%3Down&");
        return () -> {
            long nanos =
                    time(() -> {
                        for (int i = 0; i < 20; i++) {
                            patch(maps + "/" + RequestBodies.configMapName(0), own);
                        }
                    });
            for (WatchLines other : others) {
                check(
                        !other.await(line -> line.contains("\"own\""), Duration.ZERO),
                        "a watch got an event with another label");
            }
            return nanos;
        };
    }

    private void patch(String path, WatchLines watch) throws IOException, InterruptedException {
        String value = UUID.randomUUID().toString();
        String patch =
                "{\"metadata\":{\"labels\":{\"app\":\"own\"}},\"data\":{\"a\":\"%s\"}}"
                        .formatted(value);
        connections.call(OutgoingRequest.mergePatch(path, patch)).await(200);
        check(watch.await(line -> line.contains(value), TIMEOUT), "a patch caused no event");
    }

    private TimedOperation namespace(int size) throws IOException, InterruptedException {
        defineKinds(size, 1);
        WatchLines namespaces = watch(connections, 0, "/api/v1/namespaces?");
        return () -> {
            List<BenchNamespace> all = new ArrayList<>();
            while (all.size() < NAMESPACES) {
                all.add(namespaceWithConfigMaps());
            }
            connections.require(
                    "a deletion", NAMESPACES, i -> OutgoingRequest.delete(all.get((int) i).path()));
            // Controllers wait five seconds before they begin, which would hide their work.
            awaitDeletions(namespaces, 1);
            long nanos = time(() -> awaitDeletions(namespaces, NAMESPACES - 1));
            var left = connections.call(OutgoingRequest.get(all.getLast().configMaps())).json(200);
            checkCount("config maps", left.path("items").size(), 0);
            return nanos;
        };
    }

    private static void awaitDeletions(WatchLines namespaces, int count)
            throws IOException, InterruptedException {
        for (int i = 0; i < count; i++) {
            check(
                    namespaces.await(line -> line.contains("\"DELETED\""), TIMEOUT),
                    "no controller has finalized a namespace");
        }
    }

    private TimedOperation definitions(int size) throws IOException, InterruptedException {
        defineKinds(size, DEFINITION_BYTES);
        // The heap is measured last, because a full collection changes the times.
        closer.add("heap measurement", () -> reportHeap(size));
        return () -> {
            int kind = kinds++;
            OutgoingRequest create = definition(kind, DEFINITION_BYTES);
            long nanos =
                    time(() -> {
                        connections.call(create).await(201);
                        awaitStatus(objects(kind), 200);
                    });
            String path = DEFINITIONS + "/kind" + kind + "s." + group(kind);
            connections.call(OutgoingRequest.delete(path)).await(200, 202);
            awaitStatus(path, 404);
            awaitStatus(objects(kind), 404);
            return nanos;
        };
    }

    private void reportHeap(int definitions) {
        long bytes = server instanceof LocalApiServer leme ? leme.liveHeapBytes() : -1;
        if (bytes >= 0) {
            remarks.accept(
                    String.format(
                            Locale.ROOT,
                            "serves %,d definitions of %d KB with %,d MiB of live heap",
                            definitions,
                            DEFINITION_BYTES / 1000,
                            bytes >> 20));
        }
    }

    /// Also lists each kind, because a server may build what it needs at the first request.
    private void defineKinds(int count, int bytes) throws IOException, InterruptedException {
        connections
                .load(kind -> definition(kind, bytes))
                .times(count)
                .require(
                        "a definition",
                        Runnable::run,
                        sent -> progress.accept("  " + sent + " of " + count + " definitions"));
        while (kinds < count) {
            awaitStatus(objects(kinds++), 200);
        }
    }

    private BenchNamespace namespaceWithConfigMaps() throws IOException, InterruptedException {
        BenchNamespace namespace = BenchNamespace.create(connections);
        String maps = namespace.configMaps();
        connections.require(
                "a config map",
                10,
                i -> OutgoingRequest.of(HttpMethod.POST, maps, RequestBodies.configMap(i, 0)));
        return namespace;
    }

    /// Waits for the bookmark after the initial events, which shows that the watch is established.
    ///
    /// @param path ends with `?` or `&`
    private static WatchLines watch(HttpConnections on, int slot, String path)
            throws IOException, InterruptedException {
        var lines = new WatchLines();
        String query =
                "watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan"
                        + "&resourceVersion=0&allowWatchBookmarks=true";
        on.send(slot, OutgoingRequest.get(path + query), lines);
        check(lines.await(line -> line.contains("\"BOOKMARK\""), TIMEOUT), "a watch did not start");
        return lines;
    }

    /// Tolerates 429, which kube-apiserver answers while the cache of a new kind fills.
    private void awaitStatus(String path, int code) throws IOException, InterruptedException {
        var get = OutgoingRequest.get(path);
        check(
                Polling.until(
                        TIMEOUT,
                        POLL_INTERVAL,
                        () -> connections.call(get).status(200, 404, 429) == code),
                path + " did not answer " + code);
    }

    private static String group(long kind) {
        return "group" + kind / KINDS_PER_GROUP + ".example.com";
    }

    private static String objects(long kind) {
        return "/apis/" + group(kind) + "/v1/kind" + kind + "s";
    }

    /// All fields differ between kinds, so that a server can't share their schemas.
    private static OutgoingRequest definition(long kind, int bytes) {
        var fields = new StringJoiner(",");
        for (int i = 0; fields.length() < bytes; i++) {
            String name = "field" + i + "Of" + kind;
            fields.add(
                    "\""
                            + name
                            + "\":{\"type\":\"string\",\"maxLength\":253,\"description\":\""
                            + (name + " is optional. ").repeat(4)
                            + "\"}");
        }
        return OutgoingRequest.post(
                DEFINITIONS,
                """
                {"metadata":{"name":"kind%1$ds.%2$s"},"spec":{"scope":"Namespaced","group":"%2$s",\
                "names":{"plural":"kind%1$ds","kind":"Kind%1$d"},"versions":[{"name":"v1",\
                "served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object",\
                "properties":{"spec":{"type":"object","properties":{%3$s}}}}}}]}}\
                """
                        .formatted(kind, group(kind), fields));
    }
}
