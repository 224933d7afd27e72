package io.leme.store.rpc.kv;

import io.leme.store.service.KeyValueOperations;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// For each event loop that brings calls, the batch of its linearizable reads.
public final class EventLoopReads {
    // There is one instance for a client port, so threads do not accumulate values.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<KeyValueOperations.@Nullable ReadBatcher> batches =
            new ThreadLocal<>();

    /// @param loop of the current thread
    /// @return false if it is known already
    public boolean adopt(Executor loop, KeyValueOperations keyValues) {
        boolean isNew = batches.get() == null;
        if (isNew) {
            batches.set(keyValues.readBatcher(loop));
        }
        return isNew;
    }

    /// Null on all other threads.
    KeyValueOperations.@Nullable ReadBatcher ofCurrentLoop() {
        return batches.get();
    }
}
