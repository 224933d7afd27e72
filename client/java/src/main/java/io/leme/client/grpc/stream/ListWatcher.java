package io.leme.client.grpc.stream;

import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.Backoff;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.ResultFuture;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.watch.ListWatchListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists keys, watches them from the revision after the list, and begins again after a compaction
/// or a restore, as the reflector of Kubernetes does.
///
/// Each step starts the next one, so only one runs at a time. Only `close` comes in between.
final class ListWatcher implements Watcher {
    private static final Logger LOG = LoggerFactory.getLogger(ListWatcher.class);
    private static final RangeOptions PAGE = RangeOptions.standard().withLimit(1000);

    private final ClientContext context;
    private final Kv kv;
    private final GrpcWatches watches;
    private final KeyRange keys;
    private final ListWatchListener listener;
    private final Executor executor;
    private final Backoff backoff;
    private final CompletableFuture<Long> created = new CompletableFuture<>();
    private volatile @Nullable WatchSession current;
    private volatile boolean ended;

    ListWatcher(
            ClientContext context,
            Kv kv,
            GrpcWatches watches,
            KeyRange keys,
            ListWatchListener listener) {
        this.context = context;
        this.kv = kv;
        this.watches = watches;
        this.keys = keys;
        this.listener = listener;
        this.executor = context.executorFor(listener);
        this.backoff = context.newBackoff();
    }

    void list() {
        readPage(keys, 0, new ArrayList<>());
    }

    /// @param revision that of the first page, at which all others are read; 0 for the first page
    private void readPage(KeyRange rest, long revision, List<KeyValue> found) {
        if (ended) {
            return;
        }
        var unused =
                ResultFuture.detach(kv.rangeAsync(rest, PAGE.withRevision(revision)))
                        .whenCompleteAsync(
                                (page, failure) -> {
                                    if (failure == null) {
                                        onPage(
                                                page,
                                                revision == 0 ? page.revision() : revision,
                                                found);
                                    } else {
                                        onListFailed((StoreException) failure);
                                    }
                                },
                                executor);
    }

    private void onPage(RangeResult page, long revision, List<KeyValue> found) {
        found.addAll(page.kvs());
        if (page.more()) {
            readPage(keys.after(found.get(found.size() - 1).key()), revision, found);
            return;
        }
        callListener(() -> listener.onList(List.copyOf(found), revision));
        watchAfter(revision);
    }

    private void onListFailed(StoreException failure) {
        if (StoreExceptions.isClosed(failure)) {
            close();
        } else if (StoreExceptions.isFinal(failure) && !isRevisionGone(failure)) {
            fail(failure);
        } else {
            LOG.warn("the list of {} failed and begins again: {}", keys, failure.text());
            listAgain();
        }
    }

    private static boolean isRevisionGone(StoreException failure) {
        return failure.is(ErrorReason.COMPACTED) || failure.is(ErrorReason.FUTURE_REVISION);
    }

    private void listAgain() {
        if (!context.schedule(backoff.nextMillis(), this::list)) {
            close();
        }
    }

    private void watchAfter(long revision) {
        WatchRequest request = WatchRequest.of(keys).withStartRevision(revision + 1);
        WatchSession session = watches.newSession(request, new EventRelay(), executor);
        session.follow(revision);
        // Set before `ended` is read, so that a concurrent close sees this session or is seen here.
        current = session;
        if (ended) {
            return;
        }
        try {
            session.start();
            created.complete(revision);
        } catch (StoreException clientClosed) {
            close();
        }
    }

    private void callListener(Runnable call) {
        try {
            if (!ended) {
                call.run();
            }
        } catch (RuntimeException | Error thrown) {
            fail(WatchSession.listenerFailed(thrown));
        }
    }

    private void fail(StoreException failure) {
        if (!ended) {
            end(failure);
            listener.onError(failure);
        }
    }

    private void end(StoreException reason) {
        ended = true;
        WatchSession session = current;
        if (session != null) {
            session.close();
        }
        created.completeExceptionally(reason);
    }

    @Override
    public CompletableFuture<Long> created() {
        return context.handOver(created);
    }

    @Override
    public void requestProgress() {
        WatchSession session = current;
        if (session != null) {
            session.requestProgress();
        }
    }

    @Override
    public void close() {
        end(StoreExceptions.closed());
    }

    private final class EventRelay implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {
            backoff.reset();
            callListener(() -> listener.onEvents(batch));
        }

        @Override
        public void onCompacted(long compactRevision) {
            listAgain();
        }

        @Override
        public void onError(StoreException error) {
            if (isRevisionGone(error)) {
                listAgain();
            } else {
                fail(error);
            }
        }
    }
}
