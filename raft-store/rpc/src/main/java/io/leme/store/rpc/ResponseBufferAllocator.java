package io.leme.store.rpc;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Allocates the buffers of the client port's connections. Large responses are written into pieces
/// of memory that are kept for the next response: Netty's pool returns memory of that size to the
/// system and requests it again for each response, and then the kernel and the JVM clear it first,
/// which takes as long as writing the response. The number of pieces is bounded; when all are in
/// use, Netty's pool provides the buffer.
///
/// The piece that was released last is used first, because the processor's cache may still have it.
///
/// Threads: any.
public final class ResponseBufferAllocator extends AbstractByteBufAllocator {
    /// The largest buffer that gRPC asks for.
    static final int PIECE_BYTES = 1 << 20;

    private static final int MIN_PIECE_BYTES = PIECE_BYTES / 8;

    private final PooledByteBufAllocator nettyPool = PooledByteBufAllocator.DEFAULT;
    private final Deque<ByteBuffer> free = new ArrayDeque<>();
    private final int maxPieces;

    /// The pieces that exist, free or in use. Guarded by `free`.
    private int pieces;

    public ResponseBufferAllocator(long maxKeptBytes) {
        super(true);
        this.maxPieces = (int) (maxKeptBytes / PIECE_BYTES);
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        boolean piece =
                initialCapacity == maxCapacity
                        && initialCapacity > MIN_PIECE_BYTES
                        && initialCapacity <= PIECE_BYTES;
        ByteBuffer memory = piece ? take() : null;
        return memory != null
                ? toLeakAwareBuffer(new Piece(memory, initialCapacity))
                : nettyPool.directBuffer(initialCapacity, maxCapacity);
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return nettyPool.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return true;
    }

    /// Null when all pieces are in use.
    private @Nullable ByteBuffer take() {
        synchronized (free) {
            ByteBuffer known = free.pollFirst();
            if (known != null || pieces == maxPieces) {
                return known;
            }
            pieces++;
        }
        return ByteBuffer.allocateDirect(PIECE_BYTES);
    }

    private void recycle(ByteBuffer memory) {
        synchronized (free) {
            free.addFirst(memory);
        }
    }

    /// A buffer that returns its piece of memory when it is released.
    private final class Piece extends UnpooledDirectByteBuf {
        private final ByteBuffer memory;

        Piece(ByteBuffer memory, int capacity) {
            super(ResponseBufferAllocator.this, memory.clear().limit(capacity), capacity);
            this.memory = memory;
            clear();
        }

        @Override
        protected void deallocate() {
            super.deallocate();
            recycle(memory);
        }
    }
}
