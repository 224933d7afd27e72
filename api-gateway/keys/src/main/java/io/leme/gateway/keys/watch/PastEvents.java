package io.leme.gateway.keys.watch;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.Watcher;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.clock.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reads one page of the events that a watcher has missed, with a watch of the store that ends
/// before the page is sent. So a slow client holds nothing in the store.
///
/// Threads: that of the watcher reads, and the client calls the listener.
final class PastEvents implements WatchListener {
    /// The buffer of the store's client, a response on its way, and the page.
    static final long MEMORY_BYTES = 6L << 20;

    /// The store ignores a request for progress while the watcher catches up.
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(10);

    /// The caller checks its rights and serves its other watchers in between.
    private static final Duration LONGEST_READ = Duration.ofSeconds(5);

    private final KeyCalls store;
    private final KeyTranslation translation;
    private final KeyWatch watch;
    private final RecentEvents.Gap gap;
    private final List<KeyEvent> events = new ArrayList<>();
    private long bytes;
    private long through;
    private long compacted;
    private @Nullable StoreException failure;
    private boolean done;

    PastEvents(KeyCalls store, KeyTranslation translation, KeyWatch watch, RecentEvents.Gap gap) {
        this.store = store;
        this.translation = translation;
        this.watch = watch;
        this.gap = gap;
        this.through = gap.from() - 1;
    }

    /// Without reliable progress only an event shows that the gap has been passed, so all that the
    /// namespace has is watched.
    NextEvents read() throws InterruptedException {

        boolean progress = store.hasReliableProgress();
        SpaceLayout layout = translation.layout();
        KeyRange keys =
                progress
                        ? new KeyRange(
                                ByteStringConverter.fromWire(
                                        layout.stored(watch.request().getKey())),
                                ByteStringConverter.fromWire(
                                        layout.storedEnd(watch.request().getRangeEnd())))
                        : KeyRange.prefix(ByteStringConverter.fromWire(layout.space()));
        var request =
                io.leme.client.watch.WatchRequest.of(keys)
                        .withStartRevision(gap.from())
                        .withPrevious(watch.request().getPrevKv());
        var limit = new WaitLimit(LONGEST_READ);
        try (Watcher watcher = store.watch(request, this)) {
            do {
                if (progress) {
                    watcher.requestProgress();
                }
            } while (!awaitDone() && !limit.isOver());
            return result();
        }
    }

    private synchronized boolean awaitDone() throws InterruptedException {
        var interval = new WaitLimit(PROGRESS_INTERVAL);
        while (!done && !interval.isOver()) {
            TimeUnit.NANOSECONDS.timedWait(this, interval.leftNanos());
        }
        return done;
    }

    private synchronized NextEvents result() {
        done = true;
        if (failure != null) {
            throw failure;
        }
        return compacted > 0 && events.isEmpty()
                ? new NextEvents.Compacted(compacted)
                : new NextEvents.Events(events, through);
    }

    @Override
    public synchronized void onEvents(WatchBatch batch) {
        for (WatchEvent stored : batch.events()) {
            if (stored.kv().modRevision() > through && bytes >= RecentEvents.BATCH_BYTES) {
                finish();
            }
            if (done) {
                return;
            }
            through = stored.kv().modRevision();
            if (translation.layout().isKey(ByteStringConverter.toWire(stored.kv().key()))) {
                var event = new KeyEvent(stored, translation);
                if (watch.wants(event)) {
                    events.add(event);
                    bytes += event.bytes();
                }
            }
        }
        if (through >= gap.to() || bytes >= RecentEvents.BATCH_BYTES) {
            finish();
        }
    }

    @Override
    public synchronized void onProgress(long revision) {
        if (!done && revision >= gap.to() && store.hasReliableProgress()) {
            through = Math.max(through, revision);
            finish();
        }
    }

    @Override
    public synchronized void onCompacted(long compactRevision) {
        compacted = compactRevision;
        finish();
    }

    /// A watcher can't get past a revision that is too large for the gateway, so it has to list
    /// again.
    @Override
    public synchronized void onError(StoreException error) {
        if (error.code() == ErrorCode.RESOURCE_EXHAUSTED
                && error.family() == ErrorFamily.REJECTED) {
            compacted = gap.to() + 1;
        } else {
            failure = error;
        }
        finish();
    }

    private void finish() {
        done = true;
        notifyAll();
    }
}
