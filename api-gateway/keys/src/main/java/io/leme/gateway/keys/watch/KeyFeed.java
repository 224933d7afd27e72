package io.leme.gateway.keys.watch;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.Watcher;
import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.wire.rpc.RangeRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows one namespace with one watch of the store, for its quota. It starts when it is first
/// needed, and again after a failure.
///
/// Threads: any.
public final class KeyFeed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFeed.class);

    /// The store ignores a request for progress while the watcher catches up.
    private static final long PROGRESS_MILLIS = 20;

    private final KeyCalls store;
    private final SpaceLayout layout;
    private final ReentrantLock starting = new ReentrantLock();
    private final LongAccumulator largest = new LongAccumulator(Math::max, 0);
    private volatile @Nullable Run running;
    private long revision;
    private boolean closed;

    /// The usage of the namespace at a revision.
    public record Counted(KeyAmounts usage, long revision) {}

    public KeyFeed(KeyCalls store, SpaceLayout layout) {
        this.store = store;
        this.layout = layout;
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

    /// Waits until the feed has reached a revision of the store.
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

    /// The usage, if the feed runs and has counted it.
    public synchronized Optional<KeyAmounts> known() {
        Run run = running;
        return run == null
                ? Optional.empty()
                : Optional.ofNullable(run.initial).map(run.growth::plus);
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
            if (closed) {
                throw ApiErrors.serviceUnavailable(
                        "the keys of the namespace are being read again");
            }
            revision = current;
            running = run;
            run.watcher = store.watch(request, run);
        }
        Thread.ofVirtual()
                .name("key-usage")
                .start(() -> run.count(new UsageScan(store, layout, current, largest::accumulate)));
        return run;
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
            if (open != null) {
                open.requestProgress();
            }
        }

        @Override
        public void onEvents(WatchBatch batch) {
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
            }
            advance(change, batch.revision());
        }

        @Override
        public void onProgress(long reached) {
            advance(KeyAmounts.NONE, reached);
        }

        private void advance(KeyAmounts change, long reached) {
            synchronized (KeyFeed.this) {
                if (failure == null) {
                    growth = growth.plus(change);
                    revision = Math.max(revision, reached);
                    KeyFeed.this.notifyAll();
                }
            }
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
                LOG.debug("The watch of {} has ended", layout.space().toStringUtf8(), error);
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
