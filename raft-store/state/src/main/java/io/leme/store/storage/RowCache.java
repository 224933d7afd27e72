package io.leme.store.storage;

import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Caches rows by key in a few large arrays, which the garbage collector does not have to look
/// into. As objects in a map, all rows would be copied while they are young, and scanned for
/// references when they are old.
///
/// Rows are appended to a ring of chunks. A row that fits into the space of the previous row of its
/// key replaces it there; any other is written at the head. When the ring is full, the oldest chunk
/// is overwritten, and its rows are forgotten.
///
/// A hash table with buckets of eight slots finds the rows. A slot holds the position of a row and
/// a part of its key's hash. The table doubles while rows are added, up to one slot for each
/// [#BYTES_PER_SLOT] bytes of the ring, so that buckets hardly ever get full. A full bucket forgets
/// its oldest row. So keys with equal hashes evict only each other.
///
/// Not thread-safe.
public final class RowCache {
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

    /// Positions of rows are multiples of this.
    private static final int ALIGNMENT = 8;

    /// A row begins with three numbers: the bytes reserved for it, the length of its key, and the
    /// length of its value.
    private static final int KEY_LENGTH_AT = Integer.BYTES;

    private static final int ROW_LENGTH_AT = 2 * Integer.BYTES;
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    /// With the header of its array, a chunk fits into one of G1's regions, and does not take two.
    private static final int CHUNK_BYTES = (1 << 20) - 64;

    private static final int BYTES_PER_SLOT = 64;

    private static final int SLOTS_PER_BUCKET = 8;

    /// The table doubles when it has fewer slots for each row.
    private static final int SLOTS_PER_ROW = 4;

    private static final int INITIAL_BUCKETS = 1 << 10;

    /// The hash bits in a slot begin where those end that select one of the first buckets. So the
    /// table can be doubled without reading the keys.
    private static final int TAG_SHIFT = Integer.numberOfTrailingZeros(INITIAL_BUCKETS);

    private static final int TAG_BITS = 16;
    private static final int MAX_BUCKETS = INITIAL_BUCKETS << TAG_BITS;
    private static final int POSITION_BITS = Long.SIZE - TAG_BITS;
    private static final long POSITION_MASK = (1L << POSITION_BITS) - 1;
    private static final long EMPTY = 0;

    private final byte[] @Nullable [] chunks;
    private final int chunkBytes;
    private final int maxBuckets;
    private long[] slots;
    private int used;

    /// The position of the next row, counted in bytes since the ring was empty.
    private long head;

    /// Uses up to `maxBytes` for rows, in chunks of one mebibyte, and an eighth of that for the
    /// table. Caches nothing if `maxBytes` is less than one chunk.
    public RowCache(long maxBytes) {
        this(Math.toIntExact(maxBytes / CHUNK_BYTES), CHUNK_BYTES);
    }

    /// @param chunkBytes a multiple of 8
    RowCache(int chunks, int chunkBytes) {
        this.chunks = new byte[chunks][];
        this.chunkBytes = chunkBytes;
        long maxSlots = (long) chunks * chunkBytes / BYTES_PER_SLOT;
        long buckets = Long.highestOneBit(Math.max(1, maxSlots / SLOTS_PER_BUCKET));
        this.maxBuckets = Math.clamp(buckets, INITIAL_BUCKETS, MAX_BUCKETS);
        this.slots = new long[chunks == 0 ? 0 : INITIAL_BUCKETS * SLOTS_PER_BUCKET];
    }

    /// The cached row of `key`, valid until the cache changes, or null.
    public @Nullable ByteBuffer get(Bytes key) {
        int slot = find(key);
        if (slot < 0) {
            return null;
        }
        long position = positionIn(slots[slot]);
        byte[] chunk = chunkAt(position);
        int start = offsetOf(position);
        int rowBytes = (int) INT.get(chunk, start + ROW_LENGTH_AT);
        return ByteBuffer.wrap(chunk, start + HEADER_BYTES + key.length(), rowBytes);
    }

    /// Caches `row` for `key` and replaces the previous row. A row that does not fit into a chunk
    /// is not cached.
    public void put(Bytes key, ByteSource row) {
        int needed = sizeFor(key, row);
        if (needed > chunkBytes || chunks.length == 0) {
            remove(key);
            return;
        }
        if (head / ALIGNMENT >= POSITION_MASK - chunkBytes) {
            clear();
        }
        long hash = key.longHash();
        int slot = find(key, hash);
        if (slot >= 0) {
            long position = positionIn(slots[slot]);
            int size = (int) INT.get(chunkAt(position), offsetOf(position));
            if (needed <= size) {
                write(position, size, key, row);
                return;
            }
        }
        long position = append(needed);
        write(position, needed, key, row);
        int target = slot >= 0 ? slot : slotFor(hash);
        slots[target] = slotOf(hash, position);
    }

    public void remove(Bytes key) {
        int slot = find(key);
        if (slot >= 0) {
            slots[slot] = EMPTY;
            used--;
        }
    }

    public boolean isEmpty() {
        return used == 0;
    }

    public void clear() {
        Arrays.fill(chunks, null);
        slots = new long[Math.min(slots.length, INITIAL_BUCKETS * SLOTS_PER_BUCKET)];
        used = 0;
        head = 0;
    }

    private int find(Bytes key) {
        return used == 0 ? -1 : find(key, key.longHash());
    }

    /// The slot of `key`, or a negative number if it is not cached.
    private int find(Bytes key, long hash) {
        int first = bucketOf(hash);
        for (int slot = first; slot < first + SLOTS_PER_BUCKET; slot++) {
            long slotValue = slots[slot];
            if (slotValue == EMPTY || tagIn(slotValue) != tagOf(hash)) {
                continue;
            }
            if (isOverwritten(slotValue)) {
                slots[slot] = EMPTY;
                used--;
            } else if (isAt(positionIn(slotValue), key)) {
                return slot;
            }
        }
        return -1;
    }

    private boolean isAt(long position, Bytes key) {
        byte[] chunk = chunkAt(position);
        int start = offsetOf(position);
        int length = (int) INT.get(chunk, start + KEY_LENGTH_AT);
        int from = start + HEADER_BYTES;
        return length == key.length()
                && Arrays.equals(chunk, from, from + length, key.unsafeArray(), 0, length);
    }

    /// A slot for a key that is not cached yet: a free one of its bucket, or that of the oldest
    /// row.
    private int slotFor(long hash) {
        if ((long) SLOTS_PER_ROW * used >= slots.length
                && slots.length < maxBuckets * SLOTS_PER_BUCKET) {
            grow();
        }
        int first = bucketOf(hash);
        int oldest = first;
        for (int slot = first; slot < first + SLOTS_PER_BUCKET; slot++) {
            if (slots[slot] == EMPTY) {
                used++;
                return slot;
            }
            if (positionIn(slots[slot]) < positionIn(slots[oldest])) {
                oldest = slot;
            }
        }
        return oldest;
    }

    /// Splits each bucket in two. The next bit of its hash decides which of them a row belongs to.
    private void grow() {
        long[] before = slots;
        int buckets = before.length / SLOTS_PER_BUCKET;
        slots = new long[2 * before.length];
        used = 0;
        int decidingBit = Integer.numberOfTrailingZeros(buckets) - TAG_SHIFT;
        for (int bucket = 0; bucket < buckets; bucket++) {
            int low = bucket * SLOTS_PER_BUCKET;
            int high = (bucket + buckets) * SLOTS_PER_BUCKET;
            for (int slot = low, end = low + SLOTS_PER_BUCKET; slot < end; slot++) {
                long slotValue = before[slot];
                if (slotValue != EMPTY && !isOverwritten(slotValue)) {
                    boolean goesHigh = (tagIn(slotValue) >>> decidingBit & 1) != 0;
                    slots[goesHigh ? high++ : low] = slotValue;
                    low += goesHigh ? 0 : 1;
                    used++;
                }
            }
        }
    }

    /// Reserves space at the head. A row never spans two chunks.
    private long append(int bytes) {
        if (chunkBytes - head % chunkBytes < bytes) {
            head += chunkBytes - head % chunkBytes;
        }
        int number = (int) (head / chunkBytes % chunks.length);
        if (chunks[number] == null) {
            chunks[number] = new byte[chunkBytes];
        }
        long position = head;
        head += bytes;
        return position;
    }

    private void write(long position, int size, Bytes key, ByteSource row) {
        byte[] chunk = chunkAt(position);
        int start = offsetOf(position);
        INT.set(chunk, start, size);
        INT.set(chunk, start + KEY_LENGTH_AT, key.length());
        INT.set(chunk, start + ROW_LENGTH_AT, row.length());
        int end = start + HEADER_BYTES;
        System.arraycopy(key.unsafeArray(), 0, chunk, end, key.length());
        row.copyTo(chunk, end + key.length());
    }

    /// Whether the chunk of the row was overwritten.
    private boolean isOverwritten(long slotValue) {
        long headChunk = Math.max(0, head - 1) / chunkBytes;
        return headChunk - positionIn(slotValue) / chunkBytes >= chunks.length;
    }

    private byte[] chunkAt(long position) {
        byte[] chunk = chunks[(int) (position / chunkBytes % chunks.length)];
        if (chunk == null) {
            throw new IllegalStateException("nothing was ever written at " + position);
        }
        return chunk;
    }

    private int offsetOf(long position) {
        return (int) (position % chunkBytes);
    }

    private int bucketOf(long hash) {
        int buckets = slots.length / SLOTS_PER_BUCKET;
        return ((int) hash & (buckets - 1)) * SLOTS_PER_BUCKET;
    }

    private static int sizeFor(Bytes key, ByteSource row) {
        long bytes = (long) HEADER_BYTES + key.length() + row.length();
        long rounded = (bytes + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        return (int) Math.min(rounded, Integer.MAX_VALUE);
    }

    private static long slotOf(long hash, long position) {
        return tagOf(hash) << POSITION_BITS | (position / ALIGNMENT + 1);
    }

    private static long positionIn(long slotValue) {
        return ((slotValue & POSITION_MASK) - 1) * ALIGNMENT;
    }

    private static long tagIn(long slotValue) {
        return slotValue >>> POSITION_BITS;
    }

    private static long tagOf(long hash) {
        return hash >>> TAG_SHIFT & ((1L << TAG_BITS) - 1);
    }
}
