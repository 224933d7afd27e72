package io.leme.store.offline.bolt;

import static io.leme.store.offline.bolt.Page.INT;
import static io.leme.store.offline.bolt.Page.LONG;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.LongStream;

/// The content of a meta page: the page size and the root page of the tree of buckets.
record Meta(int pageSize, long root, long transaction) {
    static final int HEADER_BYTES = 16;
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int BYTES = 64;
    private static final int CHECKED_BYTES = 56;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final int MIN_PAGE_SIZE = 1024;
    private static final int PAGE_SIZES = 15;

    /// Finds the newest valid meta page. The position of the second one depends on the page size,
    /// which the first one tells only if it is valid. So all possible page sizes are tried.
    static Optional<Meta> newest(MemorySegment file) {
        LongStream second = LongStream.range(0, PAGE_SIZES).map(i -> (long) MIN_PAGE_SIZE << i);
        return LongStream.concat(LongStream.of(0), second)
                .filter(offset -> offset + HEADER_BYTES + BYTES <= file.byteSize())
                .mapToObj(offset ->
                        at(file, offset).filter(meta -> offset == 0 || offset == meta.pageSize))
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(Meta::transaction));
    }

    /// Writes this into a little-endian page, after its header.
    void writeTo(ByteBuffer page, long freelistPage, long pageCount) {
        MemorySegment meta = MemorySegment.ofBuffer(page);
        int flags = 0;
        long rootSequence = 0;
        page.putInt(MAGIC).putInt(VERSION).putInt(pageSize).putInt(flags);
        page.putLong(root).putLong(rootSequence).putLong(freelistPage).putLong(pageCount);
        page.putLong(transaction);
        page.putLong(checksum(meta));
    }

    private static Optional<Meta> at(MemorySegment file, long page) {
        MemorySegment meta = file.asSlice(page + HEADER_BYTES, BYTES);
        boolean isValid =
                meta.get(INT, 0) == MAGIC
                        && meta.get(INT, 4) == VERSION
                        && meta.get(INT, 8) > 0
                        && meta.get(LONG, CHECKED_BYTES) == checksum(meta);
        return isValid
                ? Optional.of(new Meta(meta.get(INT, 8), meta.get(LONG, 16), meta.get(LONG, 48)))
                : Optional.empty();
    }

    /// The FNV-1a hash that bbolt uses.
    private static long checksum(MemorySegment meta) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < CHECKED_BYTES; i++) {
            hash ^= Byte.toUnsignedLong(meta.get(ValueLayout.JAVA_BYTE, i));
            hash *= FNV_PRIME;
        }
        return hash;
    }
}
