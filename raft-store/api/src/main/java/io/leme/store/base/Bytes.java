package io.leme.store.base;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/// An immutable byte string, ordered by unsigned bytes as etcd orders keys.
///
/// Keys and values have no length limit of their own; the size of a whole request bounds them.
public final class Bytes implements ByteSource, Comparable<Bytes> {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

    /// Prevents clients from choosing keys that collide in hash tables.
    private static final long HASH_SECRET = new SecureRandom().nextLong();

    private final byte[] array;
    private final int offset;
    private final int length;
    private int hash;

    private Bytes(byte[] array) {
        this(array, 0, array.length);
    }

    private Bytes(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
    }

    /// A copy of `array`.
    public static Bytes copyOf(byte[] array) {
        return wrap(array.clone());
    }

    /// Wraps `array` without a copy. The caller must not modify it afterwards.
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array);
    }

    /// As [#wrap], for a part of `array`. It keeps the whole array on the heap.
    public static Bytes slice(byte[] array, int offset, int length) {
        return new Bytes(array, Objects.checkFromIndexSize(offset, length, array.length), length);
    }

    /// The remaining bytes of `buffer`, copied; the buffer's position moves to its limit.
    public static Bytes from(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.get(copy);
        return wrap(copy);
    }

    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /// A number as [ByteOutput#fixed64] writes it.
    public static Bytes fixed64(long number) {
        return EMPTY.withFixed64(number);
    }

    /// These bytes, followed by a number as [ByteOutput#fixed64] writes it.
    public Bytes withFixed64(long number) {
        var output = new ArrayOutput(length + Long.BYTES);
        output.raw(this);
        output.fixed64(number);
        return output.toBytes();
    }

    @Override
    public int length() {
        return length;
    }

    public boolean isEmpty() {
        return length == 0;
    }

    public byte at(int index) {
        return array[offset + Objects.checkIndex(index, length)];
    }

    public byte[] toArray() {
        return Arrays.copyOfRange(array, offset, offset + length);
    }

    /// The internal array, or a copy for a [#slice]: only for APIs that read it at once.
    public byte[] unsafeArray() {
        return length == array.length ? array : toArray();
    }

    /// A view of the internal array, which must not be modified.
    public ByteBuffer unsafeBuffer() {
        return ByteBuffer.wrap(array, offset, length);
    }

    @Override
    public Bytes toBytes() {
        return this;
    }

    @Override
    public void copyTo(byte[] target, int at) {
        System.arraycopy(array, offset, target, at, length);
    }

    public ByteBuffer toBuffer() {
        return unsafeBuffer().slice().asReadOnlyBuffer();
    }

    public void putTo(ByteBuffer target) {
        target.put(array, offset, length);
    }

    /// The next byte string in order, which is this one followed by a zero byte.
    public Bytes successor() {
        return wrap(Arrays.copyOf(unsafeArray(), length + 1));
    }

    public String toUtf8() {
        return new String(array, offset, length, StandardCharsets.UTF_8);
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(
                array,
                offset,
                offset + length,
                other.array,
                other.offset,
                other.offset + other.length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that
                && Arrays.equals(
                        array,
                        offset,
                        offset + length,
                        that.array,
                        that.offset,
                        that.offset + that.length);
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) {
            known = Arrays.hashCode(unsafeArray());
            hash = known;
        }
        return known;
    }

    /// A 64-bit hash, all bits of which are suitable for hash tables. It is computed on each call,
    /// eight bytes at a time, and differs between processes.
    public long longHash() {
        long bits = HASH_SECRET ^ length;
        int at = 0;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            bits = mixed(bits ^ (long) LONG.get(array, offset + at));
        }
        long rest = 0;
        for (; at < length; at++) {
            rest = rest << Byte.SIZE | (array[offset + at] & 0xff);
        }
        return mixed(bits ^ rest);
    }

    private static long mixed(long bits) {
        long product = bits * HASH_FACTOR;
        return (product ^ product >>> 32) * HASH_FACTOR ^ product >>> 29;
    }

    /// Printable ASCII as text, everything else as hex. For logs and tests only.
    @Override
    public String toString() {
        for (byte value : unsafeArray()) {
            if (value < 0x20 || value > 0x7e) {
                return "0x" + HexFormat.of().formatHex(unsafeArray());
            }
        }
        return toUtf8();
    }
}
