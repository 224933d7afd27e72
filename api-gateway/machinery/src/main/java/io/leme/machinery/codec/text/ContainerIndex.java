package io.leme.machinery.codec.text;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Where the long objects and arrays of a text end. It is found in one pass, so that the levels of
/// a [TextTree] and its copies don't scan their parts again.
///
/// Threads: any.
final class ContainerIndex {
    /// A shorter container is scanned faster than it is looked up.
    private static final int SHORTEST_BYTES = 96;

    private final byte[] text;

    /// In the order of the text.
    private int[] starts = new int[64];

    private int[] ends = new int[64];
    private int count;

    /// Filled on demand, without a lock, because threads that race compute equal values.
    private final @Nullable TextDigest[] digests;

    /// @param text one object
    ContainerIndex(byte[] text) {
        this.text = text;
        scan();
        this.digests = new TextDigest[count];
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
    private void scan() {
        var cursor = new JsonCursor(text, 0);
        int open = -1;
        int at = 0;
        while (at < text.length) {
            byte next = text[at++];
            if (next == '"') {
                at = cursor.stringEnd(at);
            } else if (next == '{' || next == '[') {
                open = opened(at - 1, open);
            } else if (next == '}' || next == ']') {
                open = closed(open, at, cursor);
            }
        }
        if (open >= 0) {
            throw cursor.broken();
        }
    }

    private int opened(int start, int outer) {
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
        }
        starts[count] = start;
        ends[count] = outer;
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
