package io.leme.store.storage.memtable;

import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.base.SpareArrays;
import io.leme.store.storage.Table;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A memtable: rows in the order in which they were written, in a few large arrays that the garbage
/// collector does not have to look into. Rows are never changed in place. A row that is written
/// again gets a new number and refers to the previous one, so a reader that remembers the row count
/// of its snapshot still finds the old row.
///
/// A hash table of chains finds the newest row of a key. Each row takes four numbers in `index`:
/// the next row of its chain, which has another key; the row that it replaced; its hash, whose
/// lowest bits are the number of the table; and the position of its bytes. A [SortedIndex] sorts
/// the rows of a table for cursors.
///
/// Threads: one writes, any may read the rows up to [#rowCount]. The arrays are reused when the
/// last reference is released.
final class MemTable {
    /// The number of no row, below all row numbers, which begin at 1.
    static final int NONE = 0;

    private static final VarHandle LINK = MethodHandles.arrayElementVarHandle(int[].class);
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final VarHandle BIG_LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private static final long SUB_REVISION_FACTOR = 0x9E3779B1L;

    private static final int NEXT_IN_CHAIN = 0;
    private static final int REPLACED_ROW = 1;
    private static final int HASH = 2;
    private static final int POSITION = 3;
    private static final int NUMBERS_PER_ROW_SHIFT = 2;

    private static final int TABLE_BITS = 3;
    private static final int TABLE_MASK = (1 << TABLE_BITS) - 1;
    private static final int CHAINS = 1 << 16;
    private static final int INITIAL_ROWS = 1 << 12;

    /// Larger rows get a chunk of their own.
    private static final int CHUNK_SHIFT = 20;

    /// Slightly less than a power of two, so that a chunk and its array header fit one G1 region.
    private static final int CHUNK_BYTES = (1 << CHUNK_SHIFT) - 64;

    /// A memtable with more chunks is not reused.
    private static final int MAX_RECYCLED_CHUNKS = 32;

    private static final int LARGE_ROW_BYTES = 512;

    /// Few enough that a drain keeps a processor for about a millisecond.
    private static final int ENOUGH_LARGE_BYTES = 512 << 10;

    /// A row begins with two numbers: the length of its key and that of its value.
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private static final int DELETED = -1;

    private final Consumer<MemTable> recycler;
    private final AtomicInteger references = new AtomicInteger();
    private final int[] chains = new int[CHAINS];

    private final SpareArrays spareChunks = new SpareArrays(CHUNK_BYTES);

    private final SortedIndex[] sortedIndexes = new SortedIndex[Table.values().length];
    private volatile int[] index = new int[INITIAL_ROWS << NUMBERS_PER_ROW_SHIFT];
    private volatile byte[][] chunks = new byte[0][];
    private int currentChunk = -1;
    private int chunkUsed = CHUNK_BYTES;
    private int lastRow;
    private volatile int rowCount;
    private long addedBytes;
    private volatile long bytes;

    /// @param recycler receives this memtable, emptied, when the last reference is released
    MemTable(Consumer<MemTable> recycler) {
        this.recycler = recycler;
        for (Table table : Table.values()) {
            sortedIndexes[table.number()] = new SortedIndex(this, table);
        }
    }

    void retain() {
        references.incrementAndGet();
    }

    /// A memtable that a single entry has made very large is not reused.
    void release() {
        if (references.decrementAndGet() == 0 && chunks.length <= MAX_RECYCLED_CHUNKS) {
            clear();
            recycler.accept(this);
        }
    }

    /// Empties the memtable, and keeps the chunks of the usual size that it has used.
    private void clear() {
        Arrays.fill(chains, NONE);
        for (SortedIndex sortedIndex : sortedIndexes) {
            sortedIndex.clear();
        }
        for (int unused = currentChunk + 1; unused < chunks.length; unused++) {
            spareChunks.add(chunks[unused]);
        }
        chunks =
                Arrays.stream(chunks, 0, currentChunk + 1)
                        .filter(each -> each.length == CHUNK_BYTES)
                        .toArray(byte[][]::new);
        currentChunk = -1;
        chunkUsed = CHUNK_BYTES;
        lastRow = NONE;
        rowCount = NONE;
        addedBytes = 0;
        bytes = 0;
    }

    /// The number of the last published row.
    int rowCount() {
        return rowCount;
    }

    boolean isEmpty() {
        return rowCount == NONE;
    }

    long bytes() {
        return bytes;
    }

    /// Whether to drain early, because large rows gain nothing from a larger batch.
    boolean hasEnoughLargeRows() {
        return bytes >= ENOUGH_LARGE_BYTES && bytes / rowCount >= LARGE_ROW_BYTES;
    }

    /// Adds a row, which becomes visible with the next [#publish].
    ///
    /// @param value null for a deletion
    void add(Table table, Bytes key, @Nullable ByteSource value) {
        int hash = hash(table, key);
        int[] numbers = index;
        boolean first = true;
        int[] links = chains;
        int link = chainOf(hash);
        int same = links[link];
        while (same != NONE && !isOf(numbers, same, hash, key)) {
            first = false;
            links = numbers;
            link = indexOf(same, NEXT_IN_CHAIN);
            same = links[link];
        }

        int row = ++lastRow;
        if (indexOf(row, POSITION) >= numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * numbers.length);
            index = numbers;
            links = first ? chains : numbers;
        }
        numbers[indexOf(row, NEXT_IN_CHAIN)] =
                same == NONE ? NONE : numbers[indexOf(same, NEXT_IN_CHAIN)];
        numbers[indexOf(row, REPLACED_ROW)] = same;
        numbers[indexOf(row, HASH)] = hash;
        numbers[indexOf(row, POSITION)] = store(key, value);
        // Publishes the row to readers of the chain only after it is complete.
        LINK.setRelease(links, link, row);
    }

    /// Makes all rows added so far visible.
    void publish() {
        bytes = addedBytes;
        rowCount = lastRow;
    }

    /// Number of rows added so far, including those that are not published yet.
    int addedRows() {
        return lastRow;
    }

    private int store(Bytes key, @Nullable ByteSource value) {
        int valueBytes = value == null ? 0 : value.length();
        int size = Math.addExact(HEADER_BYTES, Math.addExact(key.length(), valueBytes));
        if (chunkUsed + (long) size > CHUNK_BYTES) {
            nextChunk(size);
        }
        byte[] target = chunks[currentChunk];
        int start = chunkUsed;
        INT.set(target, start, key.length());
        INT.set(target, start + Integer.BYTES, value == null ? DELETED : valueBytes);
        System.arraycopy(key.unsafeArray(), 0, target, start + HEADER_BYTES, key.length());
        if (value != null) {
            int valueStart = start + HEADER_BYTES + key.length();
            value.copyTo(target, valueStart);
        }
        chunkUsed = Math.min(CHUNK_BYTES, start + size);
        addedBytes += size;
        return currentChunk << CHUNK_SHIFT | start;
    }

    private void nextChunk(int size) {
        currentChunk++;
        chunkUsed = 0;
        boolean kept = currentChunk < chunks.length && size <= CHUNK_BYTES;
        if (!kept) {
            byte[][] more = Arrays.copyOf(chunks, Math.max(chunks.length, currentChunk + 1));
            more[currentChunk] = size > CHUNK_BYTES ? new byte[size] : spareChunks.take();
            chunks = more;
        }
    }

    /// The newest row of `key` among the first `visibleRows` rows, or [#NONE].
    int find(Table table, Bytes key, int visibleRows) {
        int hash = hash(table, key);
        int row = (int) LINK.getAcquire(chains, chainOf(hash));
        int[] numbers = index;
        while (row != NONE && !isOf(numbers, row, hash, key)) {
            row = (int) LINK.getAcquire(numbers, indexOf(row, NEXT_IN_CHAIN));
        }
        return asOf(row, visibleRows);
    }

    /// The newest row with the key of `row` among the first `visibleRows` rows, or [#NONE].
    int asOf(int row, int visibleRows) {
        int[] numbers = index;
        int found = row;
        while (found > visibleRows) {
            found = numbers[indexOf(found, REPLACED_ROW)];
        }
        return found;
    }

    /// The newest row of each key of `table` from `first` to `last`, in the order of their numbers.
    int[] newestRows(Table table, int first, int last) {
        int[] numbers = index;
        var newest = new BitSet();
        for (int row = first; row <= last; row++) {
            if ((numbers[indexOf(row, HASH)] & TABLE_MASK) == table.number()) {
                newest.set(row - first);
                int replaced = numbers[indexOf(row, REPLACED_ROW)];
                if (replaced >= first) {
                    newest.clear(replaced - first);
                }
            }
        }
        int[] found = new int[newest.cardinality()];
        int bit = -1;
        for (int i = 0; i < found.length; i++) {
            bit = newest.nextSetBit(bit + 1);
            found[i] = first + bit;
        }
        return found;
    }

    SortedIndex sortedIndex(Table table) {
        return sortedIndexes[table.number()];
    }

    Bytes key(int row) {
        return Bytes.from(keyBuffer(row));
    }

    /// The key, without copying it.
    ByteBuffer keyBuffer(int row) {
        int position = index[indexOf(row, POSITION)];
        byte[] source = chunkOf(position);
        return ByteBuffer.wrap(
                source, startOf(position) + HEADER_BYTES, keyLength(source, position));
    }

    boolean isDeletion(int row) {
        int position = index[indexOf(row, POSITION)];
        return (int) INT.get(chunkOf(position), startOf(position) + Integer.BYTES) == DELETED;
    }

    /// The value, without copying it; null if the row is a deletion.
    @Nullable ByteBuffer value(int row) {
        int position = index[indexOf(row, POSITION)];
        byte[] source = chunkOf(position);
        int length = (int) INT.get(source, startOf(position) + Integer.BYTES);
        int from = startOf(position) + HEADER_BYTES + keyLength(source, position);
        return length == DELETED ? null : ByteBuffer.wrap(source, from, length);
    }

    int compareKeys(int row, int other) {
        int[] numbers = index;
        int position = numbers[indexOf(row, POSITION)];
        int otherPosition = numbers[indexOf(other, POSITION)];
        byte[] source = chunkOf(position);
        byte[] otherSource = chunkOf(otherPosition);
        int from = startOf(position) + HEADER_BYTES;
        int otherFrom = startOf(otherPosition) + HEADER_BYTES;
        return Arrays.compareUnsigned(
                source,
                from,
                from + keyLength(source, position),
                otherSource,
                otherFrom,
                otherFrom + keyLength(otherSource, otherPosition));
    }

    /// Length of the common prefix of two keys.
    int sharedKeyBytes(int row, int other) {
        int position = index[indexOf(row, POSITION)];
        int otherPosition = index[indexOf(other, POSITION)];
        byte[] source = chunkOf(position);
        byte[] otherSource = chunkOf(otherPosition);
        int from = startOf(position) + HEADER_BYTES;
        int otherFrom = startOf(otherPosition) + HEADER_BYTES;
        int length = Math.min(keyLength(source, position), keyLength(otherSource, otherPosition));
        int different =
                Arrays.mismatch(
                        source, from, from + length, otherSource, otherFrom, otherFrom + length);
        return different < 0 ? length : different;
    }

    /// Eight bytes of the key from `offset` on as a big-endian number, padded with zeros.
    long keyBytesFrom(int row, int offset) {
        int position = index[indexOf(row, POSITION)];
        byte[] source = chunkOf(position);
        int from = startOf(position) + HEADER_BYTES + offset;
        int end = from - offset + keyLength(source, position);
        if (from + Long.BYTES <= end) {
            return (long) BIG_LONG.get(source, from);
        }
        long bytes = 0;
        for (int i = from; i < from + Long.BYTES; i++) {
            bytes = bytes << Byte.SIZE | (i < end ? source[i] & 0xffL : 0);
        }
        return bytes;
    }

    int compareKey(int row, Bytes key) {
        int position = index[indexOf(row, POSITION)];
        byte[] source = chunkOf(position);
        int from = startOf(position) + HEADER_BYTES;
        int until = from + keyLength(source, position);
        return Arrays.compareUnsigned(source, from, until, key.unsafeArray(), 0, key.length());
    }

    private boolean isOf(int[] numbers, int row, int hash, Bytes key) {
        return numbers[indexOf(row, HASH)] == hash && compareKey(row, key) == 0;
    }

    private byte[] chunkOf(int position) {
        return chunks[position >>> CHUNK_SHIFT];
    }

    private static int startOf(int position) {
        return position & (1 << CHUNK_SHIFT) - 1;
    }

    private static int keyLength(byte[] source, int position) {
        return (int) INT.get(source, startOf(position));
    }

    private static int indexOf(int row, int number) {
        return (row << NUMBERS_PER_ROW_SHIFT) + number;
    }

    private static int chainOf(int hash) {
        return hash >>> TABLE_BITS & CHAINS - 1;
    }

    private static int hash(Table table, Bytes key) {
        boolean isEvent = table == Table.REVISIONS && key.length() == 2 * Long.BYTES;
        long bits = isEvent ? revisionHash(key) << TABLE_BITS : key.longHash();
        return ((int) bits & ~TABLE_MASK) | table.number();
    }

    /// Hashes the key of an event. Events are written in the order of their revisions, so
    /// consecutive revisions get adjacent chains, which are likely to be in the processor's cache.
    /// The events of one revision are spread.
    private static long revisionHash(Bytes event) {
        byte[] key = event.unsafeArray();
        long revision = (long) BIG_LONG.get(key, 0);
        long sub = (long) BIG_LONG.get(key, Long.BYTES);
        return revision + sub * SUB_REVISION_FACTOR;
    }
}
