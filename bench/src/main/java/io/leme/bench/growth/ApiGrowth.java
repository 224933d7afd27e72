package io.leme.bench.growth;

import static io.leme.bench.growth.GrowthRow.bystanders;
import static io.leme.bench.growth.TimedOperation.check;
import static io.leme.bench.growth.TimedOperation.checkCount;
import static io.leme.bench.growth.TimedOperation.time;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.CustomKind;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchQueue;
import io.leme.testbed.load.FixedCountRun;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// The rows of an API server.
public final class ApiGrowth {
    public static final List<GrowthRow<ApiGrowth>> ROWS =
            List.of(
                    bystanders("label-watches", 500, "watches", ApiGrowth::labelWatches),
                    bystanders("namespace", 30, "kinds", ApiGrowth::namespace),
                    bystanders("definitions", 100, "definitions", ApiGrowth::definitions));

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int DEFINITION_BYTES = 50_000;
    private static final int NAMESPACES = 40;
    private static final int KINDS_PER_GROUP = 10;
    private static final int WATCHES_PER_CONNECTION = 90;

    private final ApiServer server;
    private final Closer closer;
    private final Consumer<String> remarks;
    private final ApiCaller caller;
    private int kinds;

    /// @param remarks receives results that are not times
    private ApiGrowth(ApiServer server, Closer closer, Consumer<String> remarks)
            throws IOException, InterruptedException {
        this.server = closer.add(server);
        this.closer = closer;
        this.remarks = remarks;
        this.caller = closer.add(server.endpoint().connect(HttpProtocol.HTTP_2, 1, 4));
    }

    /// @param source must start a new server each time
    public static GrowthRun.Contender<ApiGrowth> contender(
            String name, ServerSource source, Consumer<String> remarks) {
        Consumer<String> named = text -> remarks.accept(name + ": " + text);
        boolean single = source instanceof ServerSource.Shell;
        return new GrowthRun.Contender<>(
                name, single, closer -> new ApiGrowth(source.open(), closer, named));
    }

    private TimedOperation labelWatches(int size) throws IOException, InterruptedException {
        BenchNamespace namespace = namespaceWithConfigMaps();
        String byLabel = namespace.path("configmaps?labelSelector=app%3D");
        int connections = Math.ceilDiv(size, WATCHES_PER_CONNECTION);
        var watchers = closer.add(caller.endpoint().connect(HttpProtocol.HTTP_2, connections, 1));
        var others = new WatchQueue();
        for (int i = 0; i < size; i++) {
            watch(watchers, i, byLabel + "other-" + i, others);
        }
        WatchQueue own = watch(caller, 0, byLabel + "own", new WatchQueue());
        return () -> {
            long nanos =
                    time(() -> {
                        for (int i = 0; i < 20; i++) {
                            patch(namespace.configMap(0), own);
                        }
                    });
            check(
                    !others.await(_ -> true, Duration.ZERO),
                    "a watch got an event with another label");
            return nanos;
        };
    }

    private void patch(String path, WatchQueue watch) throws IOException, InterruptedException {
        String value = UUID.randomUUID().toString();
        caller.call(
                OutgoingRequest.mergePatch(
                        path,
                        "{\"metadata\":{\"labels\":{\"app\":\"own\"}},\"data\":{\"a\":\"%s\"}}"
                                .formatted(value)),
                200);
        check(
                watch.await(event -> event.json().contains(value), TIMEOUT),
                "a patch caused no event");
    }

    private TimedOperation namespace(int size) throws IOException, InterruptedException {
        defineKinds(size, 1);
        WatchQueue namespaces = watch(caller, 0, "/api/v1/namespaces", new WatchQueue());
        return () -> {
            List<BenchNamespace> all = new ArrayList<>();
            while (all.size() < NAMESPACES) {
                all.add(namespaceWithConfigMaps());
            }
            caller.require(
                    "a deletion", NAMESPACES, i -> OutgoingRequest.delete(all.get((int) i).path()));
            // Controllers wait five seconds before they begin, which would hide their work.
            awaitDeletions(namespaces, 1);
            long nanos = time(() -> awaitDeletions(namespaces, NAMESPACES - 1));
            var left = caller.call(OutgoingRequest.get(all.getLast().path("configmaps")), 200);
            checkCount("config maps", left.json().path("items").size(), 0);
            return nanos;
        };
    }

    private static void awaitDeletions(WatchQueue namespaces, int count)
            throws IOException, InterruptedException {
        for (int i = 0; i < count; i++) {
            check(
                    namespaces.await(event -> event.eventType().equals("DELETED"), TIMEOUT),
                    "no controller has finalized a namespace");
        }
    }

    private TimedOperation definitions(int size) throws IOException, InterruptedException {
        defineKinds(size, DEFINITION_BYTES);
        // The heap is measured last, because a full collection changes the times.
        closer.add("heap measurement", () -> reportHeap(size));
        return () -> {
            CustomKind kind = kind(kinds++, DEFINITION_BYTES);
            OutgoingRequest create = kind.define();
            long nanos =
                    time(() -> {
                        caller.call(create, 201);
                        kind.awaitServed(caller);
                    });
            kind.delete(caller);
            return nanos;
        };
    }

    private void reportHeap(int definitions) {
        long bytes = server instanceof LocalApiServer leme ? leme.liveHeapBytes() : -1;
        if (bytes >= 0) {
            remarks.accept(
                    "serves %,d definitions of %d KB with %,d MiB of live heap"
                            .formatted(definitions, DEFINITION_BYTES / 1000, bytes >> 20));
        }
    }

    /// Also lists each kind, because a server may build what it needs at the first request.
    private void defineKinds(int count, int bytes) throws IOException, InterruptedException {
        LongConsumer sent =
                number -> System.err.println("  " + number + " of " + count + " definitions");
        FixedCountRun definitions = caller.load(i -> kind(i, bytes).define()).times(count);
        definitions.require("a definition", sent);
        while (kinds < count) {
            kind(kinds++, 0).awaitServed(caller);
        }
    }

    private BenchNamespace namespaceWithConfigMaps() throws IOException, InterruptedException {
        BenchNamespace namespace = BenchNamespace.create(caller);
        caller.require("a config map", 10, i -> namespace.writeConfigMap(HttpMethod.POST, i));
        return namespace;
    }

    /// Returns when the watch is established.
    private static WatchQueue watch(ApiCaller on, int slot, String path, WatchQueue events)
            throws IOException, InterruptedException {
        new ApiWatch(on, slot, OutgoingRequest.get(path), events)
                .startWithObjects("0")
                .awaitObjects();
        return events;
    }

    /// All fields differ between kinds, so that a server can't share their schemas.
    private static CustomKind kind(long number, int bytes) {
        var fields = new StringJoiner(",");
        for (int i = 0; fields.length() < bytes; i++) {
            String name = "field" + i + "Of" + number;
            fields.add(
                    "\"%s\":{\"type\":\"string\",\"maxLength\":253,\"description\":\"%s\"}"
                            .formatted(name, (name + " is optional. ").repeat(4)));
        }
        String schema =
                """
                {"type":"object","properties":{"spec":{"type":"object","properties":{%s}}}}\
                """
                        .formatted(fields);
        String group = "group" + number / KINDS_PER_GROUP + ".example.com";
        return new CustomKind(group, "Kind" + number, true, schema);
    }
}
