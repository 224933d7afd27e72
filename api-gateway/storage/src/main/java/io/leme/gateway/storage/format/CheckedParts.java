package io.leme.gateway.storage.format;

import io.leme.machinery.codec.schema.FieldType;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The long objects and arrays of a text that [CompactText] has accepted. The same bytes are a
/// valid value of the same type at the same depth in any other text. Neighbours in the store mostly
/// have one owner, so little of each is left to check.
///
/// Threads: one adds parts; then any may read them.
final class CheckedParts {
    private static final int SHORTEST_BYTES = 96;
    private static final int MOST_PARTS = 512;
    private static final int SLOTS = 128;

    /// The first bytes of a part, which choose its slot.
    private static final int HASHED_BYTES = 24;

    /// Bound the comparisons for a text, however its parts are nested or resemble each other.
    private static final int DEEPEST = 8;

    private static final int MOST_CANDIDATES = 8;

    /// A text with fewer parts is checked quickly anyway, and a longer one is not worth its memory.
    private static final int FEWEST_PARTS = 16;

    private static final int LONGEST_TEXT_BYTES = 256 * 1024;

    private final byte[] text;
    private final @Nullable Part[] slots = new Part[SLOTS];
    private int count;

    private record Part(int from, int length, FieldType type, int depth, @Nullable Part next) {}

    CheckedParts(byte[] text) {
        this.text = text;
    }

    void add(int from, int to, FieldType type, int depth) {
        if (to - from >= SHORTEST_BYTES && depth <= DEEPEST && count < MOST_PARTS) {
            int slot = slot(text, from);
            slots[slot] = new Part(from, to - from, type, depth, slots[slot]);
            count++;
        }
    }

    boolean isWorthKeeping() {
        return count >= FEWEST_PARTS && text.length <= LONGEST_TEXT_BYTES;
    }

    /// The length of the part with which another text goes on; 0 if there is none.
    @SuppressWarnings("ReferenceEquality") // Types are large, and each exists once.
    int lengthAt(byte[] other, int at, FieldType type, int depth) {
        if (count == 0 || depth > DEEPEST || other.length - at < SHORTEST_BYTES) {
            return 0;
        }
        Part part = slots[slot(other, at)];
        for (int i = 0; part != null && i < MOST_CANDIDATES; i++) {
            if (part.type == type
                    && part.depth == depth
                    && part.length <= other.length - at
                    && Arrays.equals(
                            text,
                            part.from,
                            part.from + part.length,
                            other,
                            at,
                            at + part.length)) {
                return part.length;
            }
            part = part.next;
        }
        return 0;
    }

    private static int slot(byte[] bytes, int from) {
        int hash = 0;
        for (int i = from + 2; i < from + HASHED_BYTES; i += 3) {
            hash = 31 * hash + bytes[i];
        }
        return Math.floorMod(hash, SLOTS);
    }
}
