package io.leme.machinery.codec.compact;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.WeakReference;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A text from which others are made by deltas.
///
/// A delta is a sequence of steps. Each has a number of literal bytes, those bytes, and the length
/// and the offset of a part of the base that follows them. Numbers are varints.
///
/// Threads: any.
public final class DeltaBase {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// The bytes that the index hashes at each position.
    private static final int WINDOW = 2 * Long.BYTES;

    /// The distance between the positions that the index has.
    private static final int STRIDE = 8;

    /// After a part of this length, the text probably goes on like the base behind that part.
    private static final int LONG_PART = 48;

    /// The search takes larger steps each time it passes this many bytes without a match.
    private static final int PATIENCE = 256;

    private final byte[] text;

    /// Positions by the hash of their window. Weak, because it is quickly made and half as large as
    /// the text.
    private volatile @Nullable WeakReference<int[]> index;

    /// @param text not to be changed any more
    public DeltaBase(byte[] text) {
        this.text = text;
    }

    public byte[] text() {
        return text;
    }

    /// The delta of a text; null if it would be longer than the limit.
    public byte @Nullable [] encode(byte[] target, int limitBytes) {
        int[] positions = index();
        var delta = new DeltaWriter(target, limitBytes);
        int shift = 0;
        int at = 0;
        while (at <= target.length - WINDOW && delta.fitsUpTo(at)) {
            int from = find(target, at, at + shift, positions);
            if (from < 0) {
                // An odd step meets the positions of the index.
                at += 1 + (at - delta.covered()) / PATIENCE * 2;
                continue;
            }
            while (at > delta.covered() && from > 0 && target[at - 1] == text[from - 1]) {
                at--;
                from--;
            }
            int length = Arrays.mismatch(target, at, target.length, text, from, text.length);
            length = length < 0 ? target.length - at : length;
            delta.copy(at, from, length);
            shift = length >= LONG_PART ? from - at : shift;
            at += length;
        }
        return delta.finish();
    }

    /// A position at which the base goes on like the target; -1 if none is known. Most values that
    /// differ have the same length, so the expected position comes first.
    private int find(byte[] target, int at, int expected, int[] positions) {
        if (text.length < WINDOW) {
            return -1;
        }
        long first = word(target, at);
        if (expected >= 0 && expected <= text.length - WINDOW && word(text, expected) == first) {
            return expected;
        }
        long second = word(target, at + Long.BYTES);
        int found = positions[slot(first, second, positions.length)];
        return word(text, found) == first && word(text, found + Long.BYTES) == second ? found : -1;
    }

    /// @param delta as [#encode] returned it
    /// @param length of the encoded text
    public byte[] decode(byte[] delta, int length) {
        byte[] target = new byte[length];
        var steps = new DeltaReader(delta);
        int at = 0;
        while (at < length) {
            at += steps.literal(target, at);
            int copied = steps.number();
            System.arraycopy(text, steps.number(), target, at, copied);
            at += copied;
        }
        return target;
    }

    private int[] index() {
        WeakReference<int[]> weak = index;
        int[] positions = weak == null ? null : weak.get();
        if (positions == null) {
            positions = new int[Integer.highestOneBit(text.length / STRIDE + 1) * 2];
            for (int at = 0; at <= text.length - WINDOW; at += STRIDE) {
                positions[slot(word(text, at), word(text, at + Long.BYTES), positions.length)] = at;
            }
            index = new WeakReference<>(positions);
        }
        return positions;
    }

    private static int slot(long first, long second, int slots) {
        long mixed = (first * 0x9E3779B97F4A7C15L + second) * 0xC2B2AE3D27D4EB4FL;
        return (int) (mixed >>> Long.numberOfLeadingZeros(slots - 1L));
    }

    private static long word(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }

    /// Reads the steps of a delta: see [DeltaBase].
    static final class DeltaReader {
        private final byte[] delta;
        private int at;

        DeltaReader(byte[] delta) {
            this.delta = delta;
        }

        /// Copies the literal bytes of a step, and returns their number.
        int literal(byte[] target, int offset) {
            int length = number();
            System.arraycopy(delta, at, target, offset, length);
            at += length;
            return length;
        }

        int number() {
            int value = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = delta[at++];
                value |= (next & 0x7F) << shift;
                if (next >= 0) {
                    return value;
                }
            }
        }
    }

    /// Writes the steps of a delta: see [DeltaBase].
    static final class DeltaWriter {
        /// The three varints of a step, at most.
        private static final int NUMBER_BYTES = 15;

        private final byte[] target;
        private final int limitBytes;
        private byte[] delta = new byte[1024];
        private int size;
        private int covered;

        DeltaWriter(byte[] target, int limitBytes) {
            this.target = target;
            this.limitBytes = limitBytes;
        }

        /// The length of the part of the target that the steps so far make.
        int covered() {
            return covered;
        }

        /// Whether the delta stays within its limit with literal bytes up to this position.
        boolean fitsUpTo(int position) {
            return size + position - covered <= limitBytes;
        }

        /// Adds the target's bytes up to `at`, and then a part of the base.
        void copy(int at, int from, int length) {
            int literal = at - covered;
            if (size + literal + NUMBER_BYTES > delta.length) {
                delta = Arrays.copyOf(delta, 2 * size + literal + NUMBER_BYTES);
            }
            number(literal);
            System.arraycopy(target, covered, delta, size, literal);
            size += literal;
            number(length);
            number(from);
            covered = at + length;
        }

        /// Null if the delta is longer than its limit.
        byte @Nullable [] finish() {
            if (covered < target.length && fitsUpTo(target.length)) {
                copy(target.length, 0, 0);
            }
            return fitsUpTo(target.length) ? Arrays.copyOf(delta, size) : null;
        }

        private void number(int value) {
            int rest = value;
            for (; rest >= 0x80; rest >>>= 7) {
                delta[size++] = (byte) (rest | 0x80);
            }
            delta[size++] = (byte) rest;
        }
    }
}
