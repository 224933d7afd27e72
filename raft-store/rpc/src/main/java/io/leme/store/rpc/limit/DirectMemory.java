package io.leme.store.rpc.limit;

import io.leme.store.base.NativeBudget;
import io.leme.store.base.StoreBudget;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/// Tells how much of the memory outside the heap the buffers of connections take. A failed
/// allocation blocks its event loop for half a second, so large responses stop before that.
public final class DirectMemory {
    private static final long LIMIT_BYTES =
            NativeBudget.ofProcess().networkBytes(PlatformDependent.maxDirectMemory());

    private static final long SPARED_BYTES = 12 << 20;
    private static final BufferPoolMXBean ALLOCATED =
            ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                    .filter(pool -> pool.getName().equals("direct"))
                    .findAny()
                    .orElseThrow();

    private DirectMemory() {}

    private static boolean fits(long bytes) {
        return !(exceeds(LIMIT_BYTES / 3 * 2 - bytes) || isFragmented());
    }

    /// Buffers of a megabyte leave gaps in the pool's chunks, and the pool has neighbours. With
    /// little memory, the last chunks are therefore reached early, and are kept for small buffers.
    private static boolean isFragmented() {
        return ALLOCATED.getMemoryUsed() > LIMIT_BYTES - SPARED_BYTES && exceeds(LIMIT_BYTES / 8);
    }

    /// Unread responses may take half of it, and at most 1 GiB, because the length of one response
    /// is a 31-bit number.
    public static ResponseMemory forResponses() {
        return new ResponseMemory(
                Math.min(1L << 30, LIMIT_BYTES / 2),
                DirectMemory::exceeds,
                DirectMemory::fits,
                StoreBudget.ofHeap().watchQueueBytes());
    }

    /// Checks the pool's size before its pinned memory, because the size is cheaper to read.
    private static boolean exceeds(long bytes) {
        PooledByteBufAllocator pool = PooledByteBufAllocator.DEFAULT;
        return pool.metric().usedDirectMemory() > bytes && pool.pinnedDirectMemory() > bytes;
    }
}
