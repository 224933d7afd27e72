package io.leme.gateway.http.gzip;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Collects the blocks of a deflate stream (RFC 1951): those with its fixed Huffman codes, and
/// stored ones. Each ends at a byte.
///
/// Threads: one.
final class DeflateBlocks {
    static final int SHORTEST_MATCH = 3;
    static final int FARTHEST_MATCH = 32 * 1024;
    static final int LARGEST_BLOCK_BYTES = 0xffff;

    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int LONGEST_MATCH = 258;
    private static final int END_OF_BLOCK = 256;
    private static final int HEADER_BITS = 3;
    private static final int FIXED_HEADER = 0b010;
    private static final int STORED_HEAD_BYTES = 5;
    private static final int SPARE_BYTES = 32;

    /// Codes in the order of the stream, shifted over a byte that has their number of bits.
    private static final int[] SYMBOLS =
            IntStream.range(0, 286).map(DeflateBlocks::symbol).toArray();

    private static final int[] LENGTHS =
            IntStream.rangeClosed(0, LONGEST_MATCH - SHORTEST_MATCH)
                    .map(DeflateBlocks::length)
                    .toArray();

    private byte[] bytes = new byte[SPARE_BYTES];
    private int size;
    private int blockStart;
    private long bits;
    private int bitCount;

    int size() {
        return size;
    }

    /// Removes the blocks so far.
    byte[] take() {
        byte[] taken = Arrays.copyOf(bytes, size);
        size = 0;
        return taken;
    }

    /// Adds bytes between blocks.
    void raw(byte[] source, int from, int to) {
        reserve(to - from);
        System.arraycopy(source, from, bytes, size, to - from);
        size += to - from;
    }

    /// Begins a block for so many bytes, none of which takes more than nine bits.
    void begin(int plainBytes) {
        reserve(plainBytes + plainBytes / Byte.SIZE);
        blockStart = size;
        put(FIXED_HEADER, HEADER_BITS);
    }

    void literals(byte[] plain, int from, int to) {
        for (int i = from; i < to; i++) {
            int code = SYMBOLS[plain[i] & 0xff];
            put(code >>> Byte.SIZE, code & 0xff);
        }
    }

    /// @param length four or more; a long match is written as several
    void match(int length, int distance) {
        int offset = distance - 1;
        int extraBits = Math.max(0, 30 - Integer.numberOfLeadingZeros(offset));
        long extra = offset & ((1 << extraBits) - 1);
        long code = reversed(2 * extraBits + (offset >>> extraBits), 5) | extra << 5;
        for (int left = length; left > 0; ) {
            int part =
                    left <= LONGEST_MATCH ? left : Math.min(LONGEST_MATCH, left - SHORTEST_MATCH);
            int lengthCode = LENGTHS[part - SHORTEST_MATCH];
            int lengthBits = lengthCode & 0xff;
            put(lengthCode >>> Byte.SIZE | code << lengthBits, lengthBits + 5 + extraBits);
            left -= part;
        }
    }

    /// Ends the block with an empty stored one, at which a reader hands out all it has. Bytes that
    /// have not become fewer are stored instead.
    void end(byte[] plain, int from, int to) {
        put(0, SYMBOLS[END_OF_BLOCK] & 0xff);
        storedHead(0);
        if (size - blockStart > to - from + 2 * STORED_HEAD_BYTES) {
            size = blockStart;
            storedHead(to - from);
            raw(plain, from, to);
            storedHead(0);
        }
    }

    private void storedHead(int length) {
        put(0, HEADER_BITS);
        put(0, -bitCount & 7);
        put(length | (~length & 0xffffL) << Short.SIZE, Integer.SIZE);
    }

    private void put(long value, int count) {
        long all = bits | value << bitCount;
        int total = bitCount + count;
        WORDS.set(bytes, size, all);
        size += total >>> 3;
        bits = all >>> (total & ~7);
        bitCount = total & 7;
    }

    private void reserve(int more) {
        if (bytes.length - size < more + SPARE_BYTES) {
            bytes = Arrays.copyOf(bytes, size + Math.max(size, more + more / 4) + SPARE_BYTES);
        }
    }

    /// The table of section 3.2.6.
    private static int symbol(int symbol) {
        if (symbol < 144) {
            return code(0x30 + symbol, 8);
        }
        if (symbol < 256) {
            return code(0x190 + symbol - 144, 9);
        }
        return symbol < 280 ? code(symbol - 256, 7) : code(0xc0 + symbol - 280, 8);
    }

    /// The table of section 3.2.5: the symbol of a length, and its extra bits.
    private static int length(int beyondShortest) {
        if (beyondShortest == LONGEST_MATCH - SHORTEST_MATCH) {
            return symbol(285);
        }
        int extraBits = Math.max(0, 29 - Integer.numberOfLeadingZeros(beyondShortest));
        int code = symbol(257 + 4 * extraBits + (beyondShortest >>> extraBits));
        int extra = beyondShortest & ((1 << extraBits) - 1);
        return (code | extra << (Byte.SIZE + (code & 0xff))) + extraBits;
    }

    private static int code(int value, int bitCount) {
        return reversed(value, bitCount) << Byte.SIZE | bitCount;
    }

    private static int reversed(int value, int bitCount) {
        return Integer.reverse(value) >>> (Integer.SIZE - bitCount);
    }
}
