package io.leme.testbed.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The settings of a [FaultyCluster].
///
/// @param snapshotCount log entries between two snapshots of a member's state
/// @param diskImages whether each member has a [DiskImage]
/// @param fakeClocks whether each member has a [ShiftedClock]
public record FaultyClusterSettings(
        StoreUnderTest store,
        int size,
        Duration electionTimeout,
        int snapshotCount,
        boolean diskImages,
        boolean fakeClocks) {

    /// etcd's defaults, on ordinary disks and clocks.
    public static FaultyClusterSettings plain(StoreUnderTest store, int size) {
        return new FaultyClusterSettings(store, size, Duration.ofSeconds(1), 10_000, false, false);
    }

    public FaultyClusterSettings with(StoreUnderTest other) {
        return new FaultyClusterSettings(
                other, size, electionTimeout, snapshotCount, diskImages, fakeClocks);
    }

    /// Whether some seconds of writes lead to a purge of the log.
    public boolean purgesOften() {
        return snapshotCount < 1000;
    }

    /// After so many entries, the state has an earlier one on disk, and the log may drop it.
    public int entriesUntilPurge() {
        return 2 * snapshotCount;
    }

    List<String> flags() {
        var flags = new ArrayList<String>();
        flags.add("--election-timeout=" + electionTimeout.toMillis());
        flags.add("--heartbeat-interval=" + electionTimeout.toMillis() / 10);
        flags.add("--snapshot-count=" + snapshotCount);
        // Older versions of etcd lack these.
        if (store.product() == StoreUnderTest.Product.LEME) {
            flags.add("--snapshot-catchup-entries=" + snapshotCount / 2);
            flags.add("--watch-progress-notify-interval=200ms");
        }
        flags.addAll(store.flags());
        return flags;
    }
}
