package io.leme.machinery.codec.compact;

/// Reads the steps of a delta: see [DeltaBase].
final class DeltaReader {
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
