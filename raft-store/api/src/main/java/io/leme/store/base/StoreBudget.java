package io.leme.store.base;

/// Divides the heap that a member may use among its caches and queues. Members may have different
/// budgets, so no part decides the result of a command that is in the log.
public record StoreBudget(long totalBytes, boolean besideGateway) {
    /// The system property that is true when a gateway runs in the same process.
    public static final String SHARED_HEAP = "leme.store.sharedHeap";

    private static final long MEBIBYTE = 1 << 20;

    /// Three quarters of the heap, or the sixth that a gateway leaves.
    public static StoreBudget ofHeap() {
        long heap = Runtime.getRuntime().maxMemory();
        boolean shared = Boolean.getBoolean(SHARED_HEAP);
        return new StoreBudget(shared ? heap / 6 : heap / 4 * 3, shared);
    }

    /// The base size from which the caches and buffers of rows are derived.
    public long cacheBytes() {
        return Math.max(2 * MEBIBYTE, totalBytes / 12);
    }

    /// For the cache of the latest versions of keys. Beside a gateway, it also gets the memory that
    /// [#connectionBytes] and [#streamBytes] give up, because clients connect to the gateway there.
    public long latestVersionBytes() {
        return cacheBytes() + 2 * (portBytes(false) - portBytes(besideGateway));
    }

    /// For each of up to three memtables.
    public long memTableBytes() {
        return part(40, 1, 16);
    }

    /// For a segment of the Raft log. The open one and one more stay on the heap.
    public int logSegmentBytes() {
        return (int) part(24, 1, 8);
    }

    /// For entries that wait to be written to the Raft log, which hold the bytes of proposals.
    public long logQueueBytes() {
        return part(6, 32, 128);
    }

    /// The most entries that the Raft log keeps because the archive lacks them. Ratis has about 128
    /// bytes on the heap for each.
    public int unarchivedEntries() {
        return (int) (part(16, 4, 128) / 128);
    }

    /// The most entries that the Raft log keeps for a member that copies the state.
    public long heldEntries() {
        return totalBytes / 4 / 128;
    }

    /// For requests from their first byte, and for the commands that they become.
    public long requestBytes() {
        return part(6, 6, 256);
    }

    /// For the ranges that are built on the heap.
    public long rangeBytes() {
        return part(16, 4, 256);
    }

    /// For the keys and values that the commands of one log entry return.
    public long resultBytes() {
        return part(4, 32, 256);
    }

    /// For the cached keys of long ranges.
    public long keyListBytes() {
        return part(32, 2, 128);
    }

    /// For the events that each of two ranges at old revisions keeps for its further pages.
    public long eventIndexBytes() {
        return part(10, 1, 32);
    }

    /// For each pool of buffers that are kept for the next response.
    public long bufferPoolBytes() {
        return part(24, 1, 32);
    }

    /// For revisions that wait for the watch hub.
    public long watchHubBytes() {
        return part(14, 2, 64);
    }

    /// For events that wait for slow clients, all together.
    public long watchQueueBytes() {
        return part(8, 2, 1024);
    }

    /// For the leases of the cluster, which every member holds.
    public long leaseBytes() {
        return Math.max(4 * MEBIBYTE, totalBytes / 8);
    }

    /// For watchers and their keys.
    public long watcherBytes() {
        return Math.max(8 * MEBIBYTE, totalBytes / 8);
    }

    /// For the connections of clients.
    public long connectionBytes() {
        return portBytes(besideGateway);
    }

    /// For the open calls of all connections, and their headers.
    public long streamBytes() {
        return portBytes(besideGateway);
    }

    private long portBytes(boolean fewClients) {
        return Math.max(16 * MEBIBYTE, totalBytes / (fewClients ? 9 : 5));
    }

    private long part(int divisor, int minMebibytes, int maxMebibytes) {
        return Math.clamp(totalBytes / divisor, minMebibytes * MEBIBYTE, maxMebibytes * MEBIBYTE);
    }
}
