package io.leme.store.consensus.ratis.config;

import io.leme.store.base.StoreBudget;
import io.leme.store.consensus.ratis.config.RatisSettings.Retention;
import java.util.Map;
import org.apache.ratis.conf.RaftProperties;

/// Ratis' own settings, with the reasons for those that differ from its defaults.
public final class RatisProperties {
    private static final Map<String, String> FIXED =
            Map.ofEntries(
                    // Ratis' own reads are not used, because they can be stale.
                    Map.entry("raft.server.read.option", "DEFAULT"),
                    Map.entry("raft.server.read.leader.lease.enabled", "false"),
                    // Ratis would close a server whose process was paused for a minute.
                    Map.entry("raft.server.close.threshold", "36500d"),
                    Map.entry("raft.server.sleep.deviation.threshold", "300ms"),
                    Map.entry("raft.server.rpc.slowness.timeout", "10s"),
                    Map.entry("raft.server.staging.timeout", "60s"),
                    // A member on a full disk must start, because only it can free space.
                    Map.entry("raft.server.storage.free-space.min", "0"),
                    // This cache holds one entry for each log entry and has no bound in size.
                    Map.entry("raft.server.retrycache.expirytime", "5s"),
                    Map.entry("raft.server.retrycache.statistics.expirytime", "1s"),
                    Map.entry("raft.server.write.element-limit", "512"),
                    Map.entry(
                            "raft.server.write.byte-limit",
                            Integer.toString(2 * RatisSettings.MAX_ENTRY_BYTES)),
                    Map.entry("raft.server.log.queue.element-limit", "4096"),

                    // Ratis copies no snapshots: it only tells the follower to fetch one.
                    Map.entry("raft.server.log.appender.install.snapshot.enabled", "false"),
                    Map.entry("raft.server.log.force.sync.num", "1024"),
                    // Both would acknowledge entries that are not on disk.
                    Map.entry("raft.server.log.async-flush.enabled", "false"),
                    Map.entry("raft.server.log.unsafe-flush.enabled", "false"),
                    // Would write one more entry, with a sync, for each commit, to tell followers.
                    Map.entry("raft.server.log.log-metadata.enabled", "false"),
                    Map.entry("raft.server.log.append-entries.compose.enabled", "false"),
                    Map.entry("raft.server.log.read.lock.enabled", "false"),
                    Map.entry("raft.server.log.corruption.policy", "EXCEPTION"),
                    // With more, the kernel caches the file in pages so large that each write takes
                    // up to twice the processor time.
                    Map.entry("raft.server.log.preallocated.size", "512KB"),
                    // Entries that stay on the heap: enough for followers that keep up.
                    Map.entry("raft.server.log.segment.cache.num.max", "1"),
                    Map.entry(
                            "raft.server.log.segment.cache.size.max",
                            Integer.toString(StoreBudget.ofHeap().logSegmentBytes())),
                    // Purge what is durable here, also when the slowest member lacks it.
                    Map.entry("raft.server.log.purge.upto.snapshot.index", "true"),
                    // The state machine decides when, and up to which entry, the log is purged.
                    Map.entry("raft.server.snapshot.auto.trigger.enabled", "false"),
                    Map.entry("raft.server.log.purge.preservation.log.num", "0"),
                    Map.entry("raft.server.log.purge.gap", "1"),
                    // The state is flushed when it is closed.
                    Map.entry("raft.server.snapshot.trigger-when-stop.enabled", "false"),
                    // Allows a second member to join a single one: Ratis refuses to add a majority.
                    Map.entry("raft.server.leaderelection.member.majority-add", "true"));

    private RatisProperties() {}

    /// @param entryBytes the largest entry that Ratis can read and write, until a larger one comes
    ///   ([org.apache.ratis.server.impl.EntrySizeLimits])
    public static RaftProperties of(RatisSettings settings, Retention retention, int entryBytes) {
        RaftProperties properties = new RaftProperties();
        FIXED.forEach(properties::set);
        properties.setInt("raft.server.log.appender.buffer.byte-limit", entryBytes);
        // With what Ratis adds to an entry. The whole buffer is allocated at the start.
        properties.setInt("raft.server.log.write.buffer.size", entryBytes + (64 << 10));
        // A message must fit into half of this queue, see LogWriteQueue.
        properties.setLong(
                "raft.server.log.queue.byte-limit",
                Math.max(StoreBudget.ofHeap().logQueueBytes(), 2L * entryBytes));
        int election = settings.timing().electionMillis();
        Map.of(
                        "raft.server.storage.dir", settings.directory().toString(),
                        "raft.server.rpc.timeout.min", election + "ms",
                        "raft.server.rpc.timeout.max", election * 3 / 2 + "ms",
                        "raft.server.rpc.request.timeout", 2 * election + "ms",
                        "raft.server.notification.no-leader.timeout", 5 * election + "ms",
                        "raft.server.leaderelection.leader.step-down.wait-time", election + "ms")
                .forEach(properties::set);
        properties.set(
                "raft.server.log.segment.size.max", Integer.toString(retention.segmentBytes()));
        return properties;
    }
}
