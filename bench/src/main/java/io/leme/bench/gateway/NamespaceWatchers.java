package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Watchers of one collection, each on a connection of its own, that count their events.
final class NamespaceWatchers implements AutoCloseable {
    private static final int WATCHERS_PER_SAMPLED_ONE = 10;
    private static final Duration MAX_STALL = Duration.ofSeconds(20);

    private final Closer closer = new Closer();
    private final List<AtomicLong> changes = new ArrayList<>();
    private final AtomicLong ends = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    /// @param count may be 0
    /// @param sampled receives the events of one watcher in ten, because looking into every event
    ///   would cost this process more than sending them costs the gateway
    static NamespaceWatchers open(
            LoadSession session, OutgoingRequest list, int count, Consumer<ObjectHead> sampled)
            throws IOException, InterruptedException {
        var group = new NamespaceWatchers();
        if (count > 0) {
            long version = session.namespace().caller().version(list.path());
            ApiCaller caller = group.closer.add(session.connect(count));
            for (int slot = 0; slot < count; slot++) {
                var listener = group.add(slot % WATCHERS_PER_SAMPLED_ONE == 0 ? sampled : _ -> {});
                new ApiWatch(caller, slot, list, listener).startAfter(version);
            }
        }
        return group;
    }

    /// Returns the listener of one more watcher.
    ApiWatch.Listener add(Consumer<ObjectHead> events) {
        var count = new AtomicLong();
        changes.add(count);
        return new ApiWatch.Listener() {
            @Override
            public void changed(ApiWatch watch, ObjectHead event) {
                events.accept(event);
                count.incrementAndGet();
            }

            @Override
            public void ended() {
                ends.incrementAndGet();
            }

            @Override
            public void failed(String problem) {
                failures.add(problem);
            }
        };
    }

    /// The events of all watchers so far.
    long changes() {
        return changes.stream().mapToLong(AtomicLong::get).sum();
    }

    /// How often the server has ended a watch.
    long ends() {
        return ends.get();
    }

    /// Waits until every watcher has received this number of events since it was opened.
    ///
    /// @return why one of them has not, if so
    Optional<String> awaitChanges(long count) throws InterruptedException {
        return awaitChanges(count, MAX_STALL);
    }

    /// @param maxStall how long watchers that are behind may go without an event
    Optional<String> awaitChanges(long count, Duration maxStall) throws InterruptedException {
        for (long left = missing(count); left > 0 && failures.isEmpty(); left = missing(count)) {
            long before = left;
            if (!Polling.until(
                    maxStall, Polling.FAST, () -> missing(count) < before || !failures.isEmpty())) {
                return Optional.of("events that the watchers missed: " + left);
            }
        }
        return Optional.ofNullable(failures.peek());
    }

    private long missing(long count) {
        return changes.stream().mapToLong(each -> Math.max(0, count - each.get())).sum();
    }

    @Override
    public void close() {
        closer.close();
    }
}
