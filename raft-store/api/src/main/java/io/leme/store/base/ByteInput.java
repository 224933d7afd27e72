package io.leme.store.base;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Reads what a [ByteOutput] wrote. Every length is checked against the remaining bytes before
/// anything is allocated, so that malformed input costs no more memory than its own size.
///
/// All methods throw [MalformedBytesException] when the input does not contain the requested value.
public final class ByteInput {
    private static final int MIN_SLICE_BYTES = 512;

    /// A slice keeps at most this many times its own size on the heap.
    private static final long MAX_SLICE_WASTE = 2;

    private final ByteBuffer buffer;

    /// Reads `buffer` from its position to its limit and moves the position.
    public ByteInput(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    public ByteInput(Bytes bytes) {
        this(ByteBuffer.wrap(bytes.unsafeArray()));
    }

    public int remaining() {
        return buffer.remaining();
    }

    public boolean hasMore() {
        return buffer.hasRemaining();
    }

    public int octet() {
        require(1);
        return buffer.get() & 0xff;
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            require(1);
            byte group = buffer.get();
            value |= (group & 0x7fL) << shift;
            if (group >= 0) {
                return value;
            }
        }
        throw new MalformedBytesException("a number is longer than 64 bits");
    }

    /// The number of elements that follow, each of at least one byte.
    public int count() {
        long count = varint();
        if (count < 0 || count > buffer.remaining()) {
            throw new MalformedBytesException(
                    "%d elements declared, %d bytes left".formatted(count, buffer.remaining()));
        }
        return (int) count;
    }

    public long fixed64() {
        require(Long.BYTES);
        return buffer.getLong();
    }

    public Bytes raw(int length) {
        require(length);
        byte[] copy = new byte[length];
        buffer.get(copy);
        return Bytes.wrap(copy);
    }

    public Bytes sized() {
        return raw(count());
    }

    public String text() {
        return sized().toUtf8();
    }

    public List<String> texts() {
        return list(this::text);
    }

    /// A count, and that many elements.
    public <T> List<T> list(Supplier<T> element) {
        int count = count();
        List<T> elements = new ArrayList<>(Math.min(count, 1024));
        for (int i = 0; i < count; i++) {
            elements.add(element.get());
        }
        return elements;
    }

    /// As [#sized], but shares the array of a writable buffer if they are most of it. That array
    /// must not change afterwards.
    public Bytes sizedSlice() {
        int length = count();
        if (length < MIN_SLICE_BYTES
                || !buffer.hasArray()
                || buffer.array().length > MAX_SLICE_WASTE * length) {
            return raw(length);
        }
        Bytes slice = Bytes.slice(buffer.array(), buffer.arrayOffset() + buffer.position(), length);
        skip(length);
        return slice;
    }

    /// All that is left.
    public Bytes rest() {
        return raw(buffer.remaining());
    }

    public void skip(int length) {
        require(length);
        buffer.position(buffer.position() + length);
    }

    public boolean flag() {
        int octet = octet();
        if (octet > 1) {
            throw new MalformedBytesException(octet + " is not a flag");
        }
        return octet == 1;
    }

    /// Throws when there are bytes after the last expected one.
    public void end() {
        if (buffer.hasRemaining()) {
            throw new MalformedBytesException(buffer.remaining() + " bytes too many");
        }
    }

    private void require(int length) {
        if (length < 0 || length > buffer.remaining()) {
            throw new MalformedBytesException(
                    "%d bytes wanted, %d left".formatted(length, buffer.remaining()));
        }
    }
}
