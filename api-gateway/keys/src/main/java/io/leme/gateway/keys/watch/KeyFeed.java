package io.leme.gateway.keys.watch;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.kv.Author;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.Watcher;
import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows one namespace with one watch of the store, for its watchers and its quota. It starts
/// when it is first needed, and again after a failure.
///
/// Threads: any. The lock of this object is taken before that of [RecentEvents].
public final class KeyFeed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFeed.class);

    /// The store ignores a request for progress while the watcher catches up.
    private static final long PROGRESS_MILLIS = 20;

    /// A feed that is broken for so many sweeps is closed, so that its watchers try another
    /// gateway.
    private static final int MAX_BROKEN_SWEEPS = 5;

    private final KeyCalls store;
    private final KeyTranslation translation;
    private final RecentEvents recent;
    private final ReentrantLock starting = new ReentrantLock();
    private final LongAccumulator largest = new LongAccumulator(Math::max, 0);
    private volatile @Nullable Run running;
    private long revision;
    private boolean closed;
    private volatile boolean wentBack;

    /// The usage of the namespace at a revision.
    public record Counted(KeyAmounts usage, long revision) {}

    /// @param limitBytes of the recent events
    public KeyFeed(KeyCalls store, KeyTranslation translation, LongSupplier limitBytes) {
        this.store = store;
        this.translation = translation;
        this.recent = new RecentEvents(limitBytes);
    }

    public RecentEvents recent() {
        return recent;
    }

    /// Starts the feed unless it runs. Those who wait for events call this regularly.
    public void ensureRunning() throws InterruptedException {
        var _ = run();
    }

    /// Waits until the keys have been counted, which takes a read of all of them after a start.
    public Counted counted() throws InterruptedException {
        while (true) {
            Run run = run();
            synchronized (this) {
                while (run.initial == null && run.failure == null) {
                    wait();
                }
                if (run.initial != null) {
                    return new Counted(run.initial.plus(run.growth), revision);
                }
                if (run.failure != null) {
                    throw run.failure;
                }
            }
        }
    }

    /// Waits until the feed has reached a revision of the store. Without reliable progress it only
    /// gets as far as its last event.
    ///
    /// @return false after the timeout
    public boolean await(long wanted, Duration timeout) throws InterruptedException {
        var limit = new WaitLimit(timeout);
        while (revision() < wanted) {
            if (limit.isOver()) {
                return false;
            }
            run().requestProgress();
            synchronized (this) {
                if (revision < wanted) {
                    wait(PROGRESS_MILLIS);
                }
            }
        }
        return true;
    }

    /// The size of the largest key and value that have been counted, also if they are gone.
    public long largestBytes() {
        return largest.get();
    }

    public synchronized long revision() {
        return revision;
    }

    /// Admits a read of past events from the store.
    @FunctionalInterface
    public interface ReadAdmission {
        /// @param bytes the memory that the read needs
        /// @return the first revision that may be read
        long admit(long from, long bytes) throws InterruptedException;
    }

    /// The next events of a watcher, from memory or from the store.
    public NextEvents take(KeyWatch watch, ReadAdmission reads) throws InterruptedException {
        while (true) {
            Optional<NextEvents> batch = recent.take(watch);
            Optional<RecentEvents.Gap> gap =
                    batch.isPresent() ? Optional.empty() : recent.gap(watch);
            if (gap.isPresent()) {
                long oldest = reads.admit(gap.get().from(), PastEvents.MEMORY_BYTES);
                if (gap.get().from() < oldest) {
                    return new NextEvents.Compacted(oldest);
                }

                batch = Optional.of(read(watch, gap.get()));
            }
            if (batch.isPresent()) {
                return batch.get();
            }
        }
    }

    private NextEvents read(KeyWatch watch, RecentEvents.Gap gap) throws InterruptedException {
        Run run = run();
        if (!store.hasReliableProgress() && !run.hasEvents && store.isWritable()) {
            // Gives the gap an end that the read can see.
            var touch = PutRequest.newBuilder().setKey(translation.layout().fence()).build();
            var _ = store.write(KVGrpc.getPutMethod(), touch, Author.NONE);
        }
        NextEvents batch = new PastEvents(store, translation, watch, gap).read();
        if (batch instanceof NextEvents.Events(_, long through)) {
            recent.filled(watch, through);
        }
        return batch;
    }

    /// Drops old events. To be called every few seconds.
    ///
    /// @return the usage, if the feed runs and has counted it
    public Optional<KeyAmounts> sweep() {
        recent.sweep();
        Run run = running;
        if (run == null) {
            return Optional.empty();
        }
        if (recent.isWatched()) {
            // The watchers of a quiet namespace are told that the store goes on.
            run.requestProgress();
        }
        synchronized (this) {
            run.brokenSweeps = run.connected ? 0 : run.brokenSweeps + 1;
            if (run.brokenSweeps > MAX_BROKEN_SWEEPS) {
                close();
            }
            return Optional.ofNullable(run.initial).map(run.growth::plus);
        }
    }

    private Run run() throws InterruptedException {
        Run run = running;
        if (run != null) {
            return run;
        }
        starting.lockInterruptibly();
        try {
            run = running;
            return run != null ? run : start();
        } finally {
            starting.unlock();
        }
    }

    private Run start() {
        SpaceLayout layout = translation.layout();
        long current =
                store.range(RangeRequest.newBuilder().setKey(layout.fence()).build())
                        .getHeader()
                        .getRevision();
        var request =
                io.leme.client.watch.WatchRequest.of(
                                KeyRange.prefix(ByteStringConverter.fromWire(layout.space())))
                        .withStartRevision(current + 1)
                        .withPrevious(true);
        var run = new Run();
        synchronized (this) {
            wentBack |= current < revision;
            if (closed || wentBack) {
                closed = true;
                throw ApiErrors.serviceUnavailable(
                        "the keys of the namespace are being read again");
            }
            revision = current;
            recent.skipTo(current);
            running = run;
            run.watcher = store.watch(request, run);
        }
        Thread.ofVirtual()
                .name("key-usage")
                .start(() -> run.count(new UsageScan(store, layout, current, largest::accumulate)));
        return run;
    }

    /// Whether it was closed, or [#wentBack].
    public synchronized boolean isClosed() {
        return closed || wentBack;
    }

    /// Whether its revisions belong to another history than the store has now.
    public boolean wentBack() {
        return wentBack;
    }

    @Override
    public synchronized void close() {
        closed = true;
        Run run = running;
        if (run != null) {
            run.onError(new StoreException(ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "closed"));
        }
    }

    /// One watch of the store, and the usage since its start. Guarded by the lock of the feed.
    private final class Run implements WatchListener {
        private volatile @Nullable Watcher watcher;
        private volatile boolean hasEvents;
        private volatile boolean connected = true;
        private int brokenSweeps;
        private @Nullable KeyAmounts initial;
        private KeyAmounts growth = KeyAmounts.NONE;
        private @Nullable StoreException failure;

        void count(UsageScan scan) {
            try {
                KeyAmounts usage = scan.count();
                synchronized (KeyFeed.this) {
                    initial = usage;
                    KeyFeed.this.notifyAll();
                }
            } catch (StoreException e) {
                onError(e);
            }
        }

        void requestProgress() {
            Watcher open = watcher;
            if (open != null && store.hasReliableProgress()) {
                open.requestProgress();
            }
        }

        @Override
        public void onEvents(WatchBatch batch) {
            SpaceLayout layout = translation.layout();
            boolean watched = recent.isWatched();
            List<KeyEvent> events = new ArrayList<>();
            KeyAmounts change = KeyAmounts.NONE;
            for (WatchEvent event : batch.events()) {
                ByteString key = ByteStringConverter.toWire(event.kv().key());
                var previous = event.previous();
                if (previous != null) {
                    change = change.minus(layout.usage(key, previous.value().size()));
                } else if (!event.isCreate()) {
                    onCompacted(event.kv().modRevision());
                    return;
                }
                if (event.type() == WatchEvent.Type.PUT) {
                    KeyAmounts added = layout.usage(key, event.kv().value().size());
                    largest.accumulate(added.bytes());
                    change = change.plus(added);
                }
                if (!layout.isKey(key)) {
                    if (key.equals(layout.offset())) {
                        translation.leases().forget();
                    }
                } else if (watched) {
                    events.add(new KeyEvent(event, translation));
                }
            }
            hasEvents = true;
            advance(
                    change,
                    batch.revision(),
                    watched
                            ? () -> recent.append(events, batch.revision())
                            : () -> recent.skipTo(batch.revision()));
        }

        @Override
        public void onProgress(long reached) {
            if (store.hasReliableProgress()) {
                advance(KeyAmounts.NONE, reached, () -> recent.append(List.of(), reached));
            }
        }

        private void advance(KeyAmounts change, long reached, Runnable publish) {
            synchronized (KeyFeed.this) {
                if (failure == null) {
                    growth = growth.plus(change);
                    revision = Math.max(revision, reached);
                    publish.run();
                    KeyFeed.this.notifyAll();
                }
            }
        }

        @Override
        public void onDisconnected(StoreException cause) {
            connected = false;
        }

        @Override
        public void onResumed() {
            connected = true;
        }

        @Override
        public void onCompacted(long compactRevision) {
            onError(new StoreException(ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "compacted"));
        }

        @Override
        public void onError(StoreException error) {
            synchronized (KeyFeed.this) {
                if (failure != null) {
                    return;
                }
                LOG.debug(
                        "The watch of {} has ended",
                        translation.layout().space().toStringUtf8(),
                        error);
                wentBack |= error.is(ErrorReason.FUTURE_REVISION);
                // Whatever has ended the feed, the write that waits for it has not been sent.
                failure =
                        new StoreException(
                                ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, error.text());
                running = null;
                KeyFeed.this.notifyAll();
                Watcher open = watcher;
                if (open != null) {
                    // Closing may wait for a call of this listener, which needs the lock.
                    Thread.startVirtualThread(open::close);
                }
            }
        }
    }
}
