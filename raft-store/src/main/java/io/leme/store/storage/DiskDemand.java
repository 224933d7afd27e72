package io.leme.store.storage;

/// What a backend still needs of its disk.
///
/// @param unflushedBytes approximate size of the rows that are in memory only
/// @param compactionBlocked whether many files wait for a compaction that does not fit
public record DiskDemand(long unflushedBytes, boolean compactionBlocked) {
    public static final DiskDemand NONE = new DiskDemand(0, false);

    public DiskDemand plus(long moreBytes) {
        return new DiskDemand(unflushedBytes + moreBytes, compactionBlocked);
    }
}
