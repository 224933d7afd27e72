package io.leme.store.base;

/// Divides the memory that the heap and the JVM itself leave of a machine or container. Nearly half
/// of it is not assigned: it is for what has no limit of its own, such as RocksDB's compactions,
/// the buffers of the Raft log and of peers, and the allocator's overhead.
public record NativeBudget(long totalBytes) {
    /// The system property that the launcher sets.
    private static final String MEGABYTES = "leme.store.nativeMegabytes";

    private static final long MEBIBYTE = 1 << 20;

    /// Practically unlimited in a process that the launcher has not started.
    public static NativeBudget ofProcess() {
        return new NativeBudget(Integer.getInteger(MEGABYTES, Integer.MAX_VALUE) * MEBIBYTE);
    }

    /// For the buffers of clients' connections. The JVM's own limit is not lowered instead, because
    /// a write to the state or the log that gets no direct buffer halts the member.
    ///
    /// @param directLimitBytes the JVM's limit of direct memory
    public long networkBytes(long directLimitBytes) {
        return Math.min(directLimitBytes, Math.max(32 * MEBIBYTE, totalBytes / 3));
    }

    /// For RocksDB's cache, which includes its memtables.
    public long rocksCacheBytes() {
        return totalBytes / 5;
    }
}
