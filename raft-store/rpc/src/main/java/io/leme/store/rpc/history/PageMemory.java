package io.leme.store.rpc.history;

import io.leme.store.base.BytePool;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.function.BooleanSupplier;

/// Reserves memory for a page of changes while it grows. A page ends early when there is none.
final class PageMemory {
    /// A page stays below the size of a small response by this much, for the change that ends it.
    private static final int STEP_BYTES = BytePool.SMALL_BYTES / 2;

    private final BytePool.Claim claim;
    private final BooleanSupplier responseMemoryFull;
    private long reservedBytes;

    PageMemory(BytePool.Claim claim, BooleanSupplier responseMemoryFull) {
        this.claim = claim;
        this.responseMemoryFull = responseMemoryFull;
    }

    /// Whether a page of so many bytes may grow.
    boolean hasRoom(long bytes) {
        if (bytes - reservedBytes < STEP_BYTES) {
            return true;
        }
        if (responseMemoryFull.getAsBoolean() || !claim.tryGrow(bytes - reservedBytes)) {
            return false;
        }
        reservedBytes = bytes;
        return true;
    }

    /// Refuses a large response while clients don't read theirs, as a range does.
    void requireRoomToSend(int responseBytes) {
        if (responseBytes > BytePool.SMALL_BYTES && responseMemoryFull.getAsBoolean()) {
            throw new StoreErrorException(StoreError.TOO_MANY_REQUESTS);
        }
    }
}
