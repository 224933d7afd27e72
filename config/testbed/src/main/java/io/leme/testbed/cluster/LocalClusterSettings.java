package io.leme.testbed.cluster;

import io.leme.testbed.cluster.LocalCluster.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The settings of a [LocalCluster]. Only a [Network#FAULTY] one passes its timeout and its
/// snapshot count on, because benchmarks measure the defaults of each program.
///
/// @param snapshotCount log entries between two snapshots of a member's state
/// @param diskImages whether each member has a [DiskImage]
/// @param fakeClocks whether each member has a [ShiftedClock]
public record LocalClusterSettings(
        ServerProgram store,
        int size,
        Network network,
        Duration electionTimeout,
        int snapshotCount,
        boolean diskImages,
        boolean fakeClocks) {
    /// etcd's defaults, on ordinary disks and clocks.
    public static LocalClusterSettings plain(ServerProgram store, int size, Network network) {
        return new LocalClusterSettings(
                store, size, network, Duration.ofSeconds(1), 10_000, false, false);
    }

    public LocalClusterSettings with(ServerProgram other) {
        return new LocalClusterSettings(
                other, size, network, electionTimeout, snapshotCount, diskImages, fakeClocks);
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
        if (network != Network.FAULTY) {
            return List.of();
        }
        var flags = new ArrayList<String>();
        flags.add("--election-timeout=" + electionTimeout.toMillis());
        flags.add("--heartbeat-interval=" + electionTimeout.toMillis() / 10);
        flags.add("--snapshot-count=" + snapshotCount);
        // Older versions of etcd lack these.
        if (!store.isEtcd()) {
            flags.add("--snapshot-catchup-entries=" + snapshotCount / 2);
            flags.add("--watch-progress-notify-interval=200ms");
        }
        return flags;
    }
}
