package io.leme.machinery.codec.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The end offsets of the long objects and arrays of a text. They are found in one pass, so that
/// the levels of a [TextTree] and its copies don't scan their parts again.
///
/// Threads: any.
final class ContainerIndex {
    /// A shorter container is scanned faster than it is looked up.
    private static final int SHORTEST_BYTES = 96;

    /// A byte is compared once for each container around it, and a client can nest hundreds.
    private static final int MAX_COMPARED_DEPTH = 16;

    private final byte[] text;

    /// In the order of the text.
    private int[] starts = new int[64];

    private int[] ends = new int[64];
    private int count;

    /// Filled on demand, without a lock, because threads that race compute equal values.
    private @Nullable TextDigest[] digests = new TextDigest[64];

    /// @param text one object
    /// @param similar an index whose entries are taken over for the parts that its text has too
    ContainerIndex(byte[] text, @Nullable ContainerIndex similar) {
        this.text = text;
        scan(similar);
    }

    byte[] text() {
        return text;
    }

    /// Moves a cursor behind the container that it is at.
    void skip(JsonCursor cursor) {
        int slot = slot(cursor.position());
        cursor.moveTo(slot < 0 ? shortEnd(cursor) : ends[slot]);
    }

    TextDigest digest(int from, int to) {
        int slot = slot(from);
        TextDigest digest = slot < 0 ? null : digests[slot];
        if (digest == null) {
            digest = TextDigest.of(text, from, to);
            if (slot >= 0) {
                digests[slot] = digest;
            }
        }
        return digest;
    }

    private int slot(int start) {
        return Arrays.binarySearch(starts, 0, count, start);
    }

    private int shortEnd(JsonCursor cursor) {
        int depth = 0;
        int at = cursor.position();
        do {
            byte next = text[at++];
            if (next == '"') {
                at = cursor.stringEnd(at);
            } else if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']') {
                depth--;
            }
        } while (depth > 0);
        return at;
    }

    /// While a container is open, its entry in `ends` is the slot of the container around it.
    private void scan(@Nullable ContainerIndex similar) {
        var cursor = new JsonCursor(text, 0);
        int open = -1;
        int depth = 0;
        int at = 0;
        while (at < text.length) {
            byte next = text[at++];
            if (next == '"') {
                at = cursor.stringEnd(at);
            } else if (next == '{' || next == '[') {
                int end =
                        similar == null || depth > MAX_COMPARED_DEPTH
                                ? -1
                                : takeOver(similar, at - 1);
                if (end < 0) {
                    open = add(at - 1, open, null);
                    depth++;
                } else {
                    at = end;
                }
            } else if (next == '}' || next == ']') {
                open = closed(open, at, cursor);
                depth--;
            }
        }
        if (open >= 0) {
            throw cursor.broken();
        }
    }

    /// Adds the container at a position and those in it, if the other text has the same bytes in
    /// the same slot.
    ///
    /// @return the end of the container; -1 if it differs
    private int takeOver(ContainerIndex other, int start) {
        if (count >= other.count) {
            return -1;
        }
        int from = other.starts[count];
        int to = other.ends[count];
        int shift = start - from;
        if (to + shift > text.length
                || !Arrays.equals(text, start, to + shift, other.text, from, to)) {
            return -1;
        }
        while (count < other.count && other.starts[count] < to) {
            add(other.starts[count] + shift, other.ends[count] + shift, other.digests[count]);
        }
        return to + shift;
    }

    private int add(int start, int end, @Nullable TextDigest digest) {
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
            digests = Arrays.copyOf(digests, 2 * count);
        }
        starts[count] = start;
        ends[count] = end;
        digests[count] = digest;
        return count++;
    }

    private int closed(int slot, int end, JsonCursor cursor) {
        if (slot < 0) {
            throw cursor.broken();
        }
        int outer = ends[slot];
        ends[slot] = end;
        if (end - starts[slot] < SHORTEST_BYTES) {
            count = slot;
        }
        return outer;
    }
}
