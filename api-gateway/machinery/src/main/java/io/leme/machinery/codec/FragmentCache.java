package io.leme.machinery.codec;

import io.leme.machinery.codec.text.JsonCursor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The protobuf of JSON objects and arrays that recur, such as the variables of a container in all
/// versions of a pod, and in all pods of its owner.
///
/// A fragment is found without looking for the end of the value. The first bytes of the value
/// choose a slot. If the fragment there differs, the bytes at the first difference choose the next
/// one. A hit is a fragment of the same field whose whole JSON stands at the position; an object or
/// an array is never the beginning of another one.
///
/// A value is admitted when it was converted three times lately, because a list converts each
/// object twice. Fragments leave in the order of their admission, with a second chance for each
/// that was used.
///
/// Threads: any. Slots and counts are read without the lock; a stale read is a miss.
public final class FragmentCache {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int SMALLEST_BYTES = 96;
    private static final int ENTRY_BYTES = 96;
    private static final int SLOTS = 1 << 15;
    private static final int SIGHTING_SLOTS = 1 << 12;
    private static final int PROBES = 5;
    private static final int FIRST_WORDS = 8;
    private static final int DIFFERENCE_WORDS = 2;

    /// The low bits of a sighting count it, and the others are from the checksum of the value.
    private static final int COUNT_MASK = 3;

    /// A value that consists of fragments, but for less than this share, is not kept once more.
    private static final int CONVERTED_SHARE_DIVISOR = 8;

    /// The field of the values that are skipped, whose protobuf is empty.
    private static final Object SKIPPED = new Object();

    private static final int DEEPEST_SKIPPED = 5;

    private final long limitBytes;
    private final @Nullable Fragment[] slots = new Fragment[SLOTS];
    private final int[] sightings = new int[SIGHTING_SLOTS];
    private final Queue<Fragment> admitted = new ArrayDeque<>();
    private long bytes;

    private static final class Fragment {
        private final Object field;
        private final byte[] json;
        private final byte[] protobuf;
        private int slot;
        private boolean used;

        Fragment(Object field, byte[] json, byte[] protobuf) {
            this.field = field;
            this.json = json;
            this.protobuf = protobuf;
        }

        long bytes() {
            return (long) ENTRY_BYTES + json.length + protobuf.length;
        }

        /// The offset of the first byte that differs from the text at a position; -1 for a hit.
        @SuppressWarnings("ReferenceEquality") // A schema has one instance of each field.
        int mismatch(Object ofField, byte[] text, int from) {
            int to = from + Math.min(json.length, text.length - from);
            return field == ofField ? Arrays.mismatch(json, 0, json.length, text, from, to) : 0;
        }
    }

    public FragmentCache(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// The use of this cache by the conversion of one text.
    ///
    /// Threads: one.
    public final class Conversion {
        private final JsonCursor in;
        private final WireBuffer out;
        private int reusedBytes;

        private Conversion(JsonCursor in, WireBuffer out) {
            this.in = in;
            this.out = out;
        }

        /// The bytes of the text so far that the cache has.
        public int reusedBytes() {
            return reusedBytes;
        }

        /// Writes the protobuf of the object or array at the cursor and moves behind it, if the
        /// cache has it.
        ///
        /// @param field compared by identity; with the JSON it must determine the protobuf
        public boolean reuse(Object field) {
            byte[] text = in.text();
            int from = in.position();
            if (text.length - from < SMALLEST_BYTES) {
                return false;
            }
            long hash = firstHash(field, text, from);
            for (int i = 0; i < PROBES; i++) {
                Fragment found = slots[slot(hash)];
                if (found == null) {
                    return false;
                }
                int mismatch = found.mismatch(field, text, from);
                if (mismatch < 0) {
                    write(found);
                    return true;
                }
                hash = nextHash(hash, text, from, mismatch);
            }
            return false;
        }

        /// Moves behind the next value, and over its known parts at once. This is for the values
        /// that are sent as JSON, above all managed fields.
        public void skip() {
            skip(0);
        }

        private void skip(int depth) {
            byte first = in.peek();
            int from = in.position();
            if ((first != '{' && first != '[') || depth > DEEPEST_SKIPPED) {
                in.skip();
            } else if (!reuse(SKIPPED)) {
                int reusedBefore = reusedBytes;
                in.moveTo(from + 1);
                while (in.nextElement()) {
                    if (in.peek() == ':') {
                        in.moveTo(in.position() + 1);
                    }
                    skip(depth + 1);
                }
                converted(SKIPPED, from, out.size(), reusedBefore);
            }
        }

        private void write(Fragment found) {
            found.used = true;
            out.raw(found.protobuf, 0, found.protobuf.length);
            in.moveTo(in.position() + found.json.length);
            reusedBytes += found.json.length;
        }

        /// Reports the object or array that ends at the cursor, which has just been converted.
        ///
        /// @param from its position in the text
        /// @param start the size of the buffer before it
        /// @param reusedBefore the [#reusedBytes] before it
        public void converted(Object field, int from, int start, int reusedBefore) {
            int length = in.position() - from;
            int converted = length - (reusedBytes - reusedBefore);
            if (converted >= Math.max(SMALLEST_BYTES, length / CONVERTED_SHARE_DIVISOR)
                    && length >= SMALLEST_BYTES
                    && length <= limitBytes / 16
                    && recurs(in.text(), from, length)) {
                byte[] json = Arrays.copyOfRange(in.text(), from, in.position());
                admit(new Fragment(field, json, out.toArray(start)), in.text(), from);
                reusedBytes += converted;
            }
        }
    }

    public Conversion begin(JsonCursor in, WireBuffer out) {
        return new Conversion(in, out);
    }

    /// The memory of all fragments.
    public synchronized long bytes() {
        return bytes;
    }

    private boolean recurs(byte[] text, int from, int length) {
        var checksum = new CRC32C();
        checksum.update(text, from, length);
        int sum = (int) checksum.getValue();
        int slot = sum & (SIGHTING_SLOTS - 1);
        int known = sightings[slot];
        int before = (known & ~COUNT_MASK) == (sum & ~COUNT_MASK) ? known & COUNT_MASK : 0;
        sightings[slot] = (sum & ~COUNT_MASK) | ((before + 1) % COUNT_MASK);
        return before + 1 == COUNT_MASK;
    }

    /// Puts a fragment in the first free slot of its probes, or else in the last one.
    private synchronized void admit(Fragment fragment, byte[] text, int from) {
        long hash = firstHash(fragment.field, text, from);
        for (int i = 1; i < PROBES; i++) {
            Fragment found = slots[slot(hash)];
            int mismatch = found == null ? -1 : found.mismatch(fragment.field, text, from);
            if (mismatch < 0) {
                break;
            }
            hash = nextHash(hash, text, from, mismatch);
        }
        fragment.slot = slot(hash);
        slots[fragment.slot] = fragment;
        admitted.add(fragment);
        bytes += fragment.bytes();
        evict();
    }

    @SuppressWarnings("ReferenceEquality") // The slot may have another fragment by now.
    private void evict() {
        int chances = admitted.size();
        while (bytes > limitBytes || admitted.size() > SLOTS / 2) {
            Fragment oldest = admitted.remove();
            if (oldest.used && chances-- > 0) {
                oldest.used = false;
                admitted.add(oldest);
            } else {
                bytes -= oldest.bytes();
                if (slots[oldest.slot] == oldest) {
                    slots[oldest.slot] = null;
                }
            }
        }
    }

    private static long firstHash(Object field, byte[] text, int from) {
        return mix(System.identityHashCode(field), text, from, FIRST_WORDS);
    }

    private static long nextHash(long hash, byte[] text, int from, int mismatch) {
        int at = Math.min(from + mismatch, text.length - DIFFERENCE_WORDS * Long.BYTES);
        return mix(hash + mismatch + 1, text, at, DIFFERENCE_WORDS);
    }

    private static long mix(long seed, byte[] text, int from, int words) {
        long hash = seed;
        for (int i = 0; i < words; i++) {
            hash = (hash ^ (long) WORDS.get(text, from + i * Long.BYTES)) * 0x9e3779b97f4a7c15L;
            hash ^= hash >>> Integer.SIZE;
        }
        return hash;
    }

    private static int slot(long hash) {
        return (int) (hash >>> (Long.SIZE - Integer.numberOfTrailingZeros(SLOTS)));
    }
}
