package io.leme.store.rpc.limit;

import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.leme.store.base.BytePool;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Limits how much of the services' memory pools and queues the calls of one HTTP/2 connection may
/// take together. An HTTP/1.1 connection needs no share, because it has one call at a time.
///
/// Threads: any.
public final class ConnectionShare {
    /// A call finds the share of its connection in this attribute.
    public static final Attributes.Key<ConnectionShare> KEY =
            Attributes.Key.create("io.leme.connection-share");

    /// This is a scoped value, because gRPC's context does not cross the in-process transport.
    private static final ScopedValue<ConnectionShare> CURRENT = ScopedValue.newInstance();

    private final Executor loop;
    private final BooleanSupplier responsesFull;
    private final Map<BytePool, BytePool.Share> pools = new ConcurrentHashMap<>();
    private final Map<Work, CallTurns> turns = new ConcurrentHashMap<>();

    /// The kinds of work with a short queue, each with its limit of concurrent calls per
    /// connection.
    public enum Work {
        SNAPSHOT(1),
        PASSWORD(4),
        SCRAPE(1);

        private final int turns;

        Work(int turns) {
            this.turns = turns;
        }
    }

    public ConnectionShare(Executor loop, BooleanSupplier responsesFull) {
        this.loop = loop;
        this.responsesFull = responsesFull;
    }

    /// The current connection's share of `pool`. A call without a connection gets one of its own.
    public static BytePool.Share of(BytePool pool) {
        return CURRENT.isBound()
                ? CURRENT.get().pools.computeIfAbsent(pool, BytePool::newShare)
                : pool.newShare();
    }

    /// Returns a check of whether the current connection has no memory left for a large response.
    /// Any thread may run the check later.
    public static BooleanSupplier responsesFull(BooleanSupplier withoutConnection) {
        return CURRENT.isBound() ? CURRENT.get().responsesFull : withoutConnection;
    }

    /// Returns the share of the client's connection, also for a call through the JSON gateway.
    public static @Nullable ConnectionShare find(ServerCall<?, ?> call) {
        ConnectionShare own = call.getAttributes().get(KEY);
        return own == null && CURRENT.isBound() ? CURRENT.get() : own;
    }

    /// Runs `task` with this connection as the current one.
    public void run(Runnable task) {
        ScopedValue.where(CURRENT, this).run(task);
    }

    /// Starts `call` once this connection is below its limit of concurrent calls for `work`.
    ///
    /// @return an action that withdraws the call, unless the call has started
    public Runnable inTurn(Work work, Supplier<CompletableFuture<?>> call) {
        return turns.computeIfAbsent(work, _ -> new CallTurns(loop, work.turns)).add(call);
    }
}
