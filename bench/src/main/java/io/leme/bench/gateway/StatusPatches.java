package io.leme.bench.gateway;

import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Strategic merge patches of one condition in the status of running pods, and their watchers.
final class StatusPatches implements WriteLoad, AutoCloseable {
    /// Prime, so that consecutive patches are for pods that are far apart in the key space.
    private static final long STRIDE = 7919;

    private static final Duration MAX_STALL = Duration.ofSeconds(20);

    private final DeploymentPods pods;
    private final ProtobufWatchers watchers;
    private final long stride;
    private final AtomicLong patches = new AtomicLong();

    private StatusPatches(DeploymentPods pods, ProtobufWatchers watchers) {
        this.pods = pods;
        this.watchers = watchers;
        this.stride = pods.count() % STRIDE == 0 ? 1 : STRIDE;
    }

    /// Creates the pods, reports them as running, and opens the watches.
    static StatusPatches start(
            LoadSession session, HttpConnections client, DeploymentPods pods, int watchers)
            throws IOException, InterruptedException {
        pods.startAll(client);
        String collection = session.namespace().pods();
        long version = session.version(collection);
        return new StatusPatches(
                pods, ProtobufWatchers.open(session.connector(), collection, version, watchers));
    }

    @Override
    public OutgoingRequest next() {
        long number = patches.getAndIncrement();
        return pods.patchStatus(
                number * stride % pods.count(), ReplicaSetPods.conditionPatch(number));
    }

    @Override
    public Optional<String> awaitEffects(long writes) throws InterruptedException {
        return watchers.awaitChanges(writes, MAX_STALL);
    }

    @Override
    public Map<Figure, Long> counts() {
        return Map.of(Figure.ENDED_WATCHES, watchers.ends());
    }

    @Override
    public void close() {
        watchers.close();
    }
}
