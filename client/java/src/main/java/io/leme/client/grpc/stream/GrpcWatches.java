package io.leme.client.grpc.stream;

import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.watch.ListWatchListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.client.watch.Watches;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;

/// Implements [Watches] on etcd's Watch service: one stream for all watchers, and one more for each
/// watcher that asks for its own.
public final class GrpcWatches implements Watches, AutoCloseable {
    private final ClientContext context;
    private final Kv kv;
    private final long bufferBytes;
    private final WatchStream shared;
    private final Set<WatchStream> separate = ConcurrentHashMap.newKeySet();
    private final AtomicLong lastId = new AtomicLong();
    private volatile boolean closed;

    /// @param bufferBytes undelivered events that one watcher may hold before its stream is no
    ///   longer read
    public GrpcWatches(ClientContext context, Kv kv, long bufferBytes) {
        this.context = context;
        this.kv = kv;
        this.bufferBytes = bufferBytes;
        this.shared = new WatchStream(context, kv, lastId::incrementAndGet, () -> {});
    }

    public ClientContext context() {
        return context;
    }

    @Override
    public Watcher watch(WatchRequest request, WatchListener listener) {
        WatchSession session = newSession(request, listener, context.executorFor(listener));
        session.start();
        return session;
    }

    @Override
    public Flow.Publisher<WatchEvent> publisher(WatchRequest request) {
        WatchRequest alone = request.withOwnStream(true);
        return subscriber -> {
            Executor executor = context.executorFor(subscriber);
            new WatchSubscription(
                            subscriber,
                            listener -> newSession(alone, listener, executor),
                            executor::execute)
                    .start();
        };
    }

    @Override
    public Watcher listAndWatch(KeyRange keys, ListWatchListener listener) {
        if (closed) {
            throw StoreExceptions.closed();
        }
        ListWatcher watcher = new ListWatcher(context, kv, this, keys, listener);
        watcher.list();
        return watcher;
    }

    @Override
    public CompletableFuture<Boolean> continues(KeyRange key, String lineage, long revision) {
        WatchStream stream = newStream();
        stream.runLocked(() -> stream.seen().restore(lineage, revision));
        WatchListener ignoring =
                new WatchListener() {
                    @Override
                    public void onEvents(WatchBatch batch) {}

                    @Override
                    public void onCompacted(long compactRevision) {}

                    @Override
                    public void onError(StoreException error) {}
                };
        var session =
                new WatchSession(
                        WatchRequest.of(key), ignoring, stream, bufferBytes, Runnable::run);
        session.start();
        CompletableFuture<Boolean> answer =
                session.created().thenApply(created -> !stream.seen().isContradicted());
        var unused = answer.whenComplete((same, failure) -> session.close());
        return answer;
    }

    WatchSession newSession(WatchRequest request, WatchListener listener, Executor executor) {
        WatchStream stream = request.ownStream() ? newStream() : shared;
        return new WatchSession(request, listener, stream, bufferBytes, executor::execute);
    }

    private WatchStream newStream() {
        WatchStream[] self = new WatchStream[1];
        WatchStream stream =
                new WatchStream(
                        context, kv, lastId::incrementAndGet, () -> separate.remove(self[0]));
        self[0] = stream;
        separate.add(stream);
        if (closed) {
            stream.close();
        }
        return stream;
    }

    @Override
    public void close() {
        closed = true;
        shared.close();
        separate.forEach(WatchStream::close);
    }
}
