package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;

/// Watchers of one collection, each on a connection of its own, that open their watches again when
/// the server ends them.
final class ProtobufWatchers implements AutoCloseable {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

    private final HttpConnector connector;
    private final List<ResumingWatch> watches = new ArrayList<>();
    private final Closer closer = new Closer();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    private ProtobufWatchers(HttpConnector connector) {
        this.connector = connector;
    }

    /// @param collection the path of the objects
    /// @param version after which the watches start
    /// @param count may be 0
    static ProtobufWatchers open(
            HttpConnector connector, String collection, long version, int count)
            throws IOException, InterruptedException {
        var watchers = new ProtobufWatchers(connector);
        if (count > 0) {
            HttpConnections connections = watchers.closer.add(connector.open(count, 1));
            for (int slot = 0; slot < count; slot++) {
                watchers.start(new ResumingWatch(collection, version), connections, slot);
            }
        }
        return watchers;
    }

    private void start(ResumingWatch watch, HttpConnections connections, int slot) {
        watches.add(watch);
        Thread.startVirtualThread(() -> keepOpen(watch, connections, slot));
    }

    private void keepOpen(ResumingWatch watch, HttpConnections shared, int slot) {
        try {
            resumeUntilBroken(watch, shared, slot);
            while (goesOn(watch)) {
                try (HttpConnections own = connector.open(1, 1)) {
                    resumeUntilBroken(watch, own, 0);
                }
            }
        } catch (IOException
                | ExecutionException
                | InterruptedException
                | RejectedExecutionException e) {
            watch.error("it can't be opened again: " + e.getMessage());
        }
    }

    private void resumeUntilBroken(ResumingWatch watch, HttpConnections connections, int slot)
            throws ExecutionException, InterruptedException {
        boolean usable = true;
        while (usable && goesOn(watch)) {
            var orderly = new CompletableFuture<Boolean>();
            connections.send(slot, watch.request(), watch.response(orderly));
            usable = (Boolean) CompletableFuture.anyOf(orderly, closed).get();
        }
    }

    private boolean goesOn(ResumingWatch watch) {
        return !closed.isDone() && watch.failure().isEmpty();
    }

    /// How often the server has ended a watch.
    long ends() {
        return watches.stream().mapToLong(ResumingWatch::ends).sum();
    }

    /// Waits until every watcher has received this number of changes since it was opened.
    ///
    /// @param maxStall how long watchers that are behind may go without an event
    /// @return why one of them has not, if so
    Optional<String> awaitChanges(long count, Duration maxStall) throws InterruptedException {
        long missing = Long.MAX_VALUE;
        long deadline = 0;
        while (true) {
            long stillMissing = missing(count);
            Optional<String> failure =
                    watches.stream().flatMap(each -> each.failure().stream()).findFirst();
            if (failure.isPresent() || stillMissing == 0) {
                return failure.map(text -> "a watch failed: " + text);
            }
            if (stillMissing < missing) {
                missing = stillMissing;
                deadline = System.nanoTime() + maxStall.toNanos();
            } else if (System.nanoTime() - deadline > 0) {
                return Optional.of("events that the watchers missed: " + missing);
            }
            Thread.sleep(CHECK_INTERVAL);
        }
    }

    private long missing(long count) {
        return watches.stream().mapToLong(each -> Math.max(0, count - each.changes())).sum();
    }

    @Override
    public void close() {
        closed.complete(false);
        closer.close();
    }
}
