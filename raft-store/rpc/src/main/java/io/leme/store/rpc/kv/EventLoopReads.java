package io.leme.store.rpc.kv;

import io.leme.store.service.KeyValueOperations;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import org.jspecify.annotations.Nullable;

/// For each event loop of the client port, the batch of its linearizable reads.
public final class EventLoopReads {
    // There is one instance for a client port, so threads do not accumulate values.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<KeyValueOperations.@Nullable ReadBatcher> batches =
            new ThreadLocal<>();

    /// Has to be called before the first connection is assigned to `loops`.
    public void register(EventLoopGroup loops, KeyValueOperations keyValues) {
        for (EventExecutor loop : loops) {
            loop.execute(() -> batches.set(keyValues.readBatcher(loop)));
        }
    }

    /// Null on all other threads, for example for in-process calls.
    KeyValueOperations.@Nullable ReadBatcher ofCurrentLoop() {
        return batches.get();
    }
}
