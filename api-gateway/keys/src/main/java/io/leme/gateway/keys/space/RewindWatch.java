package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import org.jspecify.annotations.Nullable;

/// Notices that the store has gone back, as after a restore. It watches a key that nobody writes:
/// the client compares revisions and lineage whenever that watcher resumes.
///
/// Threads: any.
final class RewindWatch implements WatchListener, AutoCloseable {
    private final SpaceContext context;
    private final Runnable onRewind;
    private volatile boolean seen;
    private volatile boolean running;
    private @Nullable Watcher watcher;

    RewindWatch(SpaceContext context, Runnable onRewind) {
        this.context = context;
        this.onRewind = onRewind;
    }

    /// How the watchers of the lost revisions end.
    static ApiException expired() {
        return ApiErrors.expired("the store has gone back; list the keys again");
    }

    boolean hasSeen() {
        return seen;
    }

    /// Starts the watcher unless it runs. To be called regularly, because it may fail.
    synchronized void start() {
        if (!running) {
            running = true;
            var request = WatchRequest.of(KeyRange.single(ByteSequence.utf8(context.root())));
            watcher = context.store().client().watches().watch(request, this);
        }
    }

    @Override
    public void onEvents(WatchBatch batch) {}

    @Override
    public void onCompacted(long compactRevision) {
        running = false;
    }

    @Override
    public void onError(StoreException failure) {
        running = false;
        if (failure.is(ErrorReason.FUTURE_REVISION)) {
            seen = true;
            onRewind.run();
        }
    }

    @Override
    public synchronized void close() {
        if (watcher != null) {
            watcher.close();
        }
        watcher = null;
        running = false;
    }
}
