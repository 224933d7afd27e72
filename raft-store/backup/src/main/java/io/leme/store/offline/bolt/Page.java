package io.leme.store.offline.bolt;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.leme.store.base.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/// A page with its overflow pages. Reading beyond its end throws [IndexOutOfBoundsException].
///
/// Header: id (8 bytes), flags (2), number of elements (2), number of overflow pages (4). Elements
/// of 16 bytes follow. Offsets of keys are relative to the element that holds them.
record Page(MemorySegment bytes) {
    static final int BRANCH = 0x01;
    static final int LEAF = 0x02;
    static final int META = 0x04;
    static final int FREELIST = 0x10;
    static final int BUCKET_ROW = 0x01;
    static final int ELEMENT_BYTES = 16;

    private static final ValueLayout.OfShort SHORT =
            ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(LITTLE_ENDIAN);
    static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(LITTLE_ENDIAN);
    static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(LITTLE_ENDIAN);

    static long overflow(MemorySegment header) {
        return Integer.toUnsignedLong(header.get(INT, 12));
    }

    long id() {
        return bytes.get(LONG, 0);
    }

    int flags() {
        return bytes.get(SHORT, 8);
    }

    int count() {
        return Short.toUnsignedInt(bytes.get(SHORT, 10));
    }

    /// The child page of an element of a branch page.
    long child(int index) {
        return bytes.get(LONG, element(index) + 8);
    }

    /// The flags of a row of a leaf page.
    int rowFlags(int index) {
        return bytes.get(INT, element(index));
    }

    /// The key of a row of a leaf page.
    Bytes key(int index) {
        long element = element(index);
        return copy(element + number(element + 4), number(element + 8));
    }

    /// The value of a row of a leaf page.
    MemorySegment value(int index) {
        long element = element(index);
        long at = element + number(element + 4) + number(element + 8);
        return bytes.asSlice(at, number(element + 12));
    }

    private Bytes copy(long from, long length) {
        return Bytes.wrap(bytes.asSlice(from, length).toArray(ValueLayout.JAVA_BYTE));
    }

    private long number(long offset) {
        return Integer.toUnsignedLong(bytes.get(INT, offset));
    }

    private static long element(int index) {
        return Meta.HEADER_BYTES + (long) index * ELEMENT_BYTES;
    }
}
