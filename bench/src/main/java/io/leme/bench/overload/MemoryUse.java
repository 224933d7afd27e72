package io.leme.bench.overload;

import io.leme.testbed.cluster.LocalApiServer;

/// The heap of a process after a full collection, and its resident memory; -1 if unknown.
record MemoryUse(long heapBytes, long residentBytes) {
    static final MemoryUse UNKNOWN = new MemoryUse(-1, -1);

    static String mebibytes(long bytes) {
        return bytes < 0 ? "-" : Long.toString(bytes >> 20);
    }

    /// Causes a full collection.
    static MemoryUse of(LocalApiServer server) {
        long resident = server.largestResidentBytes();
        return server.process().isAlive()
                ? new MemoryUse(server.liveHeapBytes(), resident)
                : UNKNOWN;
    }
}
