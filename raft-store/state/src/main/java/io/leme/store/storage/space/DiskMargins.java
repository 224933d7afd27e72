package io.leme.store.storage.space;

/// How much of a file system with `totalBytes` a member leaves unused. The parts stop growing at a
/// size of 1 GB.
public record DiskMargins(long totalBytes) {
    /// The bytes that a start writes: RocksDB's manifest and options, and a new log segment.
    public static final long START_BYTES = 2 << 20;

    private static final long MEBIBYTE = 1 << 20;
    private static final long MAX_RESERVE_BYTES = 128 * MEBIBYTE;

    /// Size of the reserve file.
    public long reserveBytes() {
        return Math.clamp(totalBytes / 8, 4 * MEBIBYTE, MAX_RESERVE_BYTES);
    }

    /// Stays free beside the reserve, for writes in flight, deletions and compactions.
    public long workingBytes() {
        return Math.max(reserveBytes() / 2, 4 * MEBIBYTE);
    }

    /// A flush begins when the state holds more in memory only, because the reserve must be enough
    /// to write that after a restart.
    public long unflushedBytes() {
        return reserveBytes() / 4 * (reserveBytes() == MAX_RESERVE_BYTES ? 3 : 1);
    }

    /// Writes go on during a flush until the state holds this much in memory only.
    public long maxUnflushedBytes() {
        return unflushedBytes() + reserveBytes() / 5;
    }

    /// Compactions of RocksDB stop below this, so that the log can still be written.
    public long compactionFloorBytes() {
        return Math.max(workingBytes() / 4, 2 * MEBIBYTE);
    }
}
