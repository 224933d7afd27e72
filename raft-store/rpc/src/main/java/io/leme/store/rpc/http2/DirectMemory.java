package io.leme.store.rpc.http2;

import io.leme.store.base.BytePool;
import io.leme.store.base.NativeBudget;
import io.leme.store.rpc.limit.ResponseMemory;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.PlatformDependent;

/// Tells how much of the memory outside the heap the buffers of connections take. A failed
/// allocation blocks its event loop for half a second, so large responses stop before that.
public final class DirectMemory {
    private static final long LIMIT_BYTES =
            NativeBudget.ofProcess().networkBytes(PlatformDependent.maxDirectMemory());

    private DirectMemory() {}

    /// Whether a response of `bytes` may be buffered. Small ones always may.
    static boolean hasRoom(int bytes) {
        return bytes < BytePool.SMALL_BYTES || !exceeds(LIMIT_BYTES / 3 * 2 - bytes);
    }

    /// Unread responses may take half of it, and at most 1 GiB, because the length of one response
    /// is a 31-bit number.
    public static ResponseMemory forResponses() {
        return new ResponseMemory(Math.min(1L << 30, LIMIT_BYTES / 2), DirectMemory::exceeds);
    }

    /// The size of the pool is checked first, because it is cheaper to get.
    private static boolean exceeds(long bytes) {
        PooledByteBufAllocator pool = PooledByteBufAllocator.DEFAULT;
        return pool.metric().usedDirectMemory() > bytes && pool.pinnedDirectMemory() > bytes;
    }
}
