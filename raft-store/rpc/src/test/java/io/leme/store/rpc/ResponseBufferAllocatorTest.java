package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Buffers of large answers are used again, within a bound.
class ResponseBufferAllocatorTest {
    private static final int PIECE = ResponseBufferAllocator.PIECE_BYTES;

    private final ResponseBufferAllocator buffers = new ResponseBufferAllocator(2L * PIECE);

    @Test
    void theMemoryThatWasReleasedLastIsUsedFirst() {
        ByteBuf first = buffers.buffer(PIECE, PIECE);
        ByteBuf second = buffers.buffer(PIECE, PIECE);
        long address = addressOf(second);
        first.release();
        second.release();

        ByteBuf again = buffers.buffer(PIECE / 2, PIECE / 2);

        assertThat(addressOf(again)).isEqualTo(address);
        assertThat(again.capacity()).isEqualTo(PIECE / 2);
        assertThat(again.readableBytes()).isZero();
        again.release();
    }

    @Test
    void aBufferIsNobodyElsesWhileAnyoneHoldsAPartOfIt() {
        ByteBuf buffer = buffers.buffer(PIECE, PIECE);
        long address = addressOf(buffer);
        buffer.writeBytes(new byte[] {1, 2, 3});
        ByteBuf part = buffer.readRetainedSlice(2);
        buffer.release();

        ByteBuf other = buffers.buffer(PIECE, PIECE);
        other.writeBytes(new byte[] {9, 9, 9});

        assertThat(addressOf(other)).isNotEqualTo(address);
        assertThat(part.readShort()).isEqualTo((short) 0x0102);
        part.release();
        other.release();
    }

    @Test
    void whoFindsNoPieceGetsAnotherBuffer() {
        List<ByteBuf> many = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            many.add(buffers.buffer(PIECE, PIECE));
        }

        assertThat(many).extracting(ByteBuf::capacity).containsOnly(PIECE);
        assertThat(many).extracting(ResponseBufferAllocatorTest::addressOf).doesNotHaveDuplicates();
        assertThat(many.stream().filter(buffer -> buffer.alloc() == buffers)).hasSize(2);
        many.forEach(ByteBuf::release);
    }

    @Test
    void buffersThatMayGrowComeFromNettysPool() {
        ByteBuf growing = buffers.buffer(PIECE);
        growing.writeZero(2 * PIECE);

        assertThat(growing.readableBytes()).isEqualTo(2 * PIECE);
        growing.release();
    }

    private static long addressOf(ByteBuf buffer) {
        return MemorySegment.ofBuffer(buffer.internalNioBuffer(0, 1)).address();
    }
}
