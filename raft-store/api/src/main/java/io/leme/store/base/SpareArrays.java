package io.leme.store.base;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;

/// Keeps unused arrays of one size until the garbage collector frees them. Those in the old
/// generation would occupy it until a full collection anyway, and each new one brings that closer.
///
/// Threads: one at a time.
public final class SpareArrays {
    private final int size;
    private final Deque<WeakReference<byte[]>> spares = new ArrayDeque<>();

    public SpareArrays(int size) {
        this.size = size;
    }

    /// Returns a spare array with its old content, or a new one.
    public byte[] take() {
        while (!spares.isEmpty()) {
            byte[] spare = spares.pop().get();
            if (spare != null) {
                return spare;
            }
        }
        return new byte[size];
    }

    /// @param unused came from [#take]
    public void add(byte[] unused) {
        spares.push(new WeakReference<>(unused));
    }
}
