package io.leme.gateway.storage.watch;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/// Bounds the memory of data that was read back from the stores. The oldest entry is released
/// first, even if a watch still needs it; the latest is kept whatever its size.
///
/// Threads: any that holds no lock of a watch.
final class ReadBack {
    private final LongSupplier nanoTime;
    private final long limitBytes;
    private final Queue<Held> held = new ArrayDeque<>();
    private long bytes;

    private record Held(long bytes, Runnable release, long nanos) {}

    ReadBack(long limitBytes, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.limitBytes = limitBytes;
    }

    synchronized long bytes() {
        return bytes;
    }

    synchronized void add(long addedBytes, Runnable release) {
        while (!held.isEmpty() && bytes + addedBytes > limitBytes) {
            releaseOldest();
        }
        held.add(new Held(addedBytes, release, nanoTime.getAsLong()));
        bytes += addedBytes;
    }

    synchronized void releaseBefore(long nanos) {
        while (!held.isEmpty() && held.element().nanos - nanos <= 0) {
            releaseOldest();
        }
    }

    private void releaseOldest() {
        Held oldest = held.remove();
        bytes -= oldest.bytes;
        oldest.release.run();
    }
}
