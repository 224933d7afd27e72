package io.leme.machinery.codec.compact;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Writes the steps of a delta: see [DeltaBase].
final class DeltaWriter {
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
