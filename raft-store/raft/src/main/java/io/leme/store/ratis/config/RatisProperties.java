package io.leme.store.ratis.config;

import io.leme.store.base.StoreBudget;
import io.leme.store.ratis.config.RatisSettings.Retention;
import java.io.File;
import java.util.List;
import java.util.Map;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.LeaderElection;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Notification;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.server.RaftServerConfigKeys.Write;

/// Ratis' own settings, with the reasons for those that differ from its defaults. They are named by
/// Ratis' constants, because it ignores a name that it does not know.
public final class RatisProperties {
    private static final Map<String, String> FIXED =
            Map.ofEntries(
                    // Ratis' own reads are not used, because they can be stale.
                    Map.entry(Read.OPTION_KEY, "DEFAULT"),
                    Map.entry(Read.LEADER_LEASE_ENABLED_KEY, "false"),
                    // Ratis would close a server whose process was paused for a minute.
                    Map.entry(RaftServerConfigKeys.CLOSE_THRESHOLD_KEY, "36500d"),
                    Map.entry(RaftServerConfigKeys.SLEEP_DEVIATION_THRESHOLD_KEY, "300ms"),
                    Map.entry(Rpc.SLOWNESS_TIMEOUT_KEY, "10s"),
                    Map.entry(RaftServerConfigKeys.STAGING_TIMEOUT_KEY, "60s"),
                    // A member on a full disk must start, because only it can free space.
                    Map.entry(RaftServerConfigKeys.STORAGE_FREE_SPACE_MIN_KEY, "0"),
                    Map.entry(Write.ELEMENT_LIMIT_KEY, "512"),
                    Map.entry(
                            Write.BYTE_LIMIT_KEY,
                            Integer.toString(2 * RatisSettings.MAX_ENTRY_BYTES)),
                    Map.entry(Log.QUEUE_ELEMENT_LIMIT_KEY, "4096"),

                    // Ratis copies no snapshots: it only tells the follower to fetch one.
                    Map.entry(Log.Appender.INSTALL_SNAPSHOT_ENABLED_KEY, "false"),
                    Map.entry(Log.FORCE_SYNC_NUM_KEY, "1024"),
                    // Both would acknowledge entries that are not on disk.
                    Map.entry(Log.ASYNC_FLUSH_ENABLED_KEY, "false"),
                    Map.entry(Log.UNSAFE_FLUSH_ENABLED_KEY, "false"),
                    // Would write one more entry, with a sync, for each commit, to tell followers.
                    Map.entry(Log.LOG_METADATA_ENABLED_KEY, "false"),
                    Map.entry(Log.APPEND_ENTRIES_COMPOSE_ENABLED_KEY, "false"),
                    Map.entry(Log.READ_LOCK_ENABLED_KEY, "false"),
                    Map.entry(Log.CORRUPTION_POLICY_KEY, "EXCEPTION"),
                    // SegmentChannel allocates ahead.
                    Map.entry(Log.PREALLOCATED_SIZE_KEY, "1"),
                    // Bounds the entries on the heap that EntryCache cannot drop yet.
                    Map.entry(Log.SEGMENT_CACHE_NUM_MAX_KEY, "1"),
                    Map.entry(
                            Log.SEGMENT_CACHE_SIZE_MAX_KEY,
                            Integer.toString(StoreBudget.ofHeap().logSegmentBytes())),
                    // Purge what is durable here, also when the slowest member lacks it.
                    Map.entry(Log.PURGE_UPTO_SNAPSHOT_INDEX_KEY, "true"),
                    // The state machine decides when, and up to which entry, the log is purged.
                    Map.entry(Snapshot.AUTO_TRIGGER_ENABLED_KEY, "false"),
                    Map.entry(Log.PURGE_PRESERVATION_LOG_NUM_KEY, "0"),
                    Map.entry(Log.PURGE_GAP_KEY, "1"),
                    // The state is flushed when it is closed.
                    Map.entry(Snapshot.TRIGGER_WHEN_STOP_ENABLED_KEY, "false"),
                    // Allows a second member to join a single one: Ratis refuses to add a majority.
                    Map.entry(LeaderElection.MEMBER_MAJORITY_ADD_KEY, "true"));

    private RatisProperties() {}

    /// @param entryBytes the largest entry that Ratis can read and write, until a larger one comes
    ///   ([org.apache.ratis.server.impl.EntrySizeLimits])
    public static RaftProperties of(RatisSettings settings, Retention retention, int entryBytes) {
        RaftProperties properties = new WithDirectory(settings.directory().toFile());
        FIXED.forEach(properties::set);
        properties.setInt(Log.Appender.BUFFER_BYTE_LIMIT_KEY, entryBytes);
        // With what Ratis adds to an entry. The whole buffer is allocated at the start.
        properties.setInt(Log.WRITE_BUFFER_SIZE_KEY, entryBytes + (64 << 10));
        // A message must fit into half of this queue, see LogWriteQueue.
        properties.setLong(
                Log.QUEUE_BYTE_LIMIT_KEY,
                Math.max(StoreBudget.ofHeap().logQueueBytes(), 2L * entryBytes));
        int election = settings.timing().electionMillis();
        Map.of(
                        Rpc.TIMEOUT_MIN_KEY, election + "ms",
                        Rpc.TIMEOUT_MAX_KEY, election * 3 / 2 + "ms",
                        Rpc.REQUEST_TIMEOUT_KEY, 2 * election + "ms",
                        Notification.NO_LEADER_TIMEOUT_KEY, 5 * election + "ms",
                        LeaderElection.LEADER_STEP_DOWN_WAIT_TIME_KEY, election + "ms")
                .forEach(properties::set);
        properties.set(Log.SEGMENT_SIZE_MAX_KEY, Integer.toString(retention.segmentBytes()));
        return properties;
    }

    /// Passes the directory as it is. Ratis would split its text at commas, and expand `${name}`.
    private static final class WithDirectory extends RaftProperties {
        private final File directory;

        WithDirectory(File directory) {
            this.directory = directory;
        }

        @Override
        public List<File> getFiles(String name, List<File> defaults) {
            return name.equals(RaftServerConfigKeys.STORAGE_DIR_KEY)
                    ? List.of(directory)
                    : super.getFiles(name, defaults);
        }
    }
}
