package io.leme.bench.micro;

import io.leme.common.lifecycle.Closer;
import io.leme.store.apply.Applier;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.watch.EventSelection;
import io.leme.store.watch.HubWatchStream;
import io.leme.store.watch.WatchHub;
import io.leme.store.watch.WatchMessage;
import io.leme.store.watch.WatchSink;
import io.leme.store.watch.WatcherSpec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// A watch hub over an empty store, with 8 streams whose clients are always ready and only count
/// events. Not thread-safe.
final class WatchHubFixture {
    private static final int STREAMS = 8;
    private static final int MAX_REQUEST_BYTES = 1536 * 1024;

    /// Written by the hub's thread only.
    private final AtomicLong created = new AtomicLong();

    private final AtomicLong events = new AtomicLong();
    private final WatchHub hub;
    private final List<HubWatchStream> streams;
    private long revision;
    private long expectedEvents;

    WatchHubFixture(Closer closer) {
        Applier applier = new StateMachineFixture(closer).applier;
        revision = applier.revision();
        hub =
                new WatchHub(
                        applier,
                        new ProtobufEventEncoder(),
                        Runnable::run,
                        MAX_REQUEST_BYTES,
                        cause -> {
                            throw new IllegalStateException(cause);
                        });
        closer.add(hub).start();
        streams = Stream.generate(() -> hub.open(new CountingSink())).limit(STREAMS).toList();
    }

    /// Creates all watchers, and waits for them.
    void watch(int watchers, IntFunction<KeyInterval> ranges) {
        for (int i = 0; i < watchers; i++) {
            var selection = new EventSelection(ranges.apply(i), false, false, false);
            streams.get(i % STREAMS).create(new WatcherSpec(0, selection, 0, false, false));
        }
        await(created, watchers);
    }

    /// Publishes one revision with one put, which that many watchers match.
    void publish(Bytes key, Bytes value, int watchers) {
        revision++;
        expectedEvents += watchers;
        VersionedKeyValue kv = new VersionedKeyValue(key, value, revision, revision, 1, 0);
        Event event = new Event(Event.Kind.PUT, kv, Optional.empty());
        hub.changed(List.of(new RevisionEvents(revision, List.of(event))));
    }

    /// Waits until all published events have reached their watchers.
    void awaitEvents() {
        await(events, expectedEvents);
    }

    private static void await(AtomicLong counter, long count) {
        while (counter.getAcquire() < count) {
            Thread.onSpinWait();
        }
    }

    private final class CountingSink implements WatchSink {
        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchMessage message) {
            switch (message) {
                case WatchMessage.Created _ -> created.setRelease(created.getPlain() + 1);
                case WatchMessage.Events some ->
                        events.setRelease(events.getPlain() + some.batch().fields().size());
                default -> throw new IllegalStateException("unexpected: " + message);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void requestMore() {}
    }
}
