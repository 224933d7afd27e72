package io.leme.store.rpc.kv;

import io.leme.store.base.StoreBudget;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// A pool of the arrays that large responses are written into. Ten megabytes of new arrays for each
/// would keep the garbage collector busier than reading the keys takes.
///
/// The pool keeps at most a share of the heap: arrays that are returned beyond that are dropped,
/// and when it is empty a new one is allocated. A chunk that is never returned is missing in the
/// pool, and nowhere else.
///
/// Threads: any.
final class ChunkPool {
    static final int CHUNK_BYTES = 256 * 1024;

    private final BlockingQueue<byte[]> free;

    ChunkPool(long maxBytes) {
        free = new ArrayBlockingQueue<>((int) Math.max(1, maxBytes / CHUNK_BYTES));
    }

    static ChunkPool sizedForHeap() {
        return new ChunkPool(StoreBudget.ofHeap().bufferPoolBytes());
    }

    byte[] take() {
        byte[] chunk = free.poll();
        return chunk != null ? chunk : new byte[CHUNK_BYTES];
    }

    /// Returns an array, which the caller must not use any more. Keeps it only if it has the size
    /// of a chunk.
    void release(byte[] array) {
        if (array.length == CHUNK_BYTES) {
            var _ = free.offer(array);
        }
    }
}
