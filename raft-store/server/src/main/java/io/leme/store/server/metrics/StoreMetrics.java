package io.leme.store.server.metrics;

import io.leme.store.apply.Applier;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.config.Release;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.groupcommit.GroupCommit;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.rpc.ClientPort;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.storage.rocksdb.RocksLatencyMetrics;
import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import io.leme.store.watch.WatchHub;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/// Exports the metrics of etcd's server, storage, watches and leases under etcd's names.
public final class StoreMetrics {
    private static final Range ALL_KEYS =
            new Range(
                    KeyInterval.EVERYTHING,
                    0,
                    0,
                    Range.SortOrder.NONE,
                    Range.SortTarget.KEY,
                    false,
                    true,
                    Range.RevisionBounds.NONE);

    private final Metrics metrics;

    public StoreMetrics(Metrics metrics) {
        this.metrics = metrics;
    }

    public void consensus(LeaderView leadership, GroupCommit proposals) {
        LongAdder leaderChanges = new LongAdder();
        leadership.addListener(
                new LeaderView.Listener() {
                    @Override
                    public void leaderChanged(OptionalLong leader) {
                        if (leader.isPresent()) {
                            leaderChanges.increment();
                        }
                    }
                });
        gauge(
                "etcd_server_has_leader",
                "Whether a leader is known. 1 is yes, 0 is no.",
                () -> leadership.leader().isPresent() ? 1 : 0);
        gauge(
                "etcd_server_is_leader",
                "Whether this member leads. 1 is yes, 0 is no.",
                () -> leadership.isLeader() ? 1 : 0);
        metrics.counter(
                "etcd_server_leader_changes_seen", "Leader changes seen.", leaderChanges::sum);
        gauge(
                "etcd_server_proposals_committed_total",
                "Index of the last committed entry.",
                leadership::committedIndex);
        gauge(
                "etcd_server_proposals_applied_total",
                "Index of the last applied entry.",
                leadership::appliedIndex);
        gauge(
                "etcd_server_proposals_pending",
                "Commands that wait to be applied.",
                proposals::pending);
        metrics.counter(
                "etcd_server_proposals_failed", "Commands that got no result.", proposals::failed);
        metrics.info(
                "etcd_server_id",
                "Id of this member.",
                "server_id",
                Long.toHexString(leadership.self()));
        metrics.info(
                "etcd_server_version",
                "Version of the server.",
                "server_version",
                Release.ETCD_VERSION);
        // Read at the start, because an upgrade replaces the files while the process runs.
        var build = CompletableFuture.supplyAsync(Release::build, Thread::startVirtualThread);
        metrics.gauges(
                "leme_build_info",
                "Version of Leme, and a checksum of its code.",
                series -> series.put(Labels.of("version", build.join()), 1));
        metrics.info(
                "etcd_cluster_version",
                "Version of the cluster.",
                "cluster_version",
                Release.ETCD_VERSION.substring(0, Release.ETCD_VERSION.lastIndexOf('.')));
    }

    public void health(Health health) {
        metrics.gauges(
                "leme_store_sick",
                "Whether a part of this member is sick or hangs. 1 is yes, 0 is no.",
                series -> {
                    Verdict verdict = health.verdict();
                    for (Part part : Part.values()) {
                        boolean sick =
                                verdict.isSick(part) || verdict.hung().equals(Optional.of(part));
                        series.put(
                                Labels.of("part", part.name().toLowerCase(Locale.ROOT)),
                                sick ? 1 : 0);
                    }
                });
        metrics.gauges(
                "leme_store_stepped_aside",
                "Whether this member turns clients away. 1 is yes, 0 is no.",
                series -> series.put(Labels.NONE, health.verdict().aside() ? 1 : 0));
        metrics.gauges(
                "leme_store_broken_link",
                "1 for each member whose calls to another get no answer, by their ids.",
                series ->
                        health.brokenLinks()
                                .forEach(link ->
                                        series.put(
                                                Labels.of("from", Long.toHexString(link.from()))
                                                        .and("to", Long.toHexString(link.to())),
                                                1)));
        var aside = new AtomicBoolean();
        var times = new LongAdder();
        health.onVerdict(verdict -> {
            if (!aside.getAndSet(verdict.aside()) && verdict.aside()) {
                times.increment();
            }
        });
        metrics.counter(
                "leme_store_stepped_aside_total",
                "Times that this member has stepped aside.",
                times::sum);
    }

    /// Unknown while a part hangs, because the count may read the disk, and the scrape would hang
    /// too.
    private static double keys(Applier state, Verdict verdict) {
        return verdict.hung().isPresent()
                ? Double.NaN
                : read(state, view -> view.range(ALL_KEYS).count());
    }

    public void members(BooleanSupplier learner) {
        gauge(
                "etcd_server_is_learner",
                "Whether this member is a learner. 1 is yes, 0 is no.",
                () -> learner.getAsBoolean() ? 1 : 0);
    }

    /// Exports the size of the file system if there is no quota. With 0, etcd's stock alert
    /// `etcdDatabaseQuotaLowSpace` would always fire, and with -1 `etcdExcessiveDatabaseGrowth`.
    ///
    /// @param quotaBytes negative without a quota
    public void quota(long quotaBytes, Path dataDirectory) {
        gauge(
                "etcd_server_quota_backend_bytes",
                "Size limit in bytes: the quota, or else the size of the file system.",
                () -> quotaBytes > 0 ? quotaBytes : fileSystemBytes(dataDirectory));
        gauge(
                "leme_store_disk_available_bytes",
                "Free bytes in the file system of the data directory.",
                dataDirectory.toFile()::getUsableSpace);
    }

    /// Infinite if the file system reports no size, as ramfs does.
    private static double fileSystemBytes(Path directory) {
        long bytes = directory.toFile().getTotalSpace();
        return bytes > 0 ? bytes : Double.POSITIVE_INFINITY;
    }

    public LongConsumer logSyncs() {
        return metrics.durations(
                "etcd_disk_wal_fsync_duration", "Time of syncs of the log to disk.");
    }

    public void state(Applier state, Health health) {
        gauge("leme_store_storage_format", "Format of the state.", state::format);
        gauge(
                "etcd_mvcc_db_total_size_in_bytes",
                "Bytes that the state takes on disk.",
                state::diskBytes);
        gauge(
                "etcd_debugging_mvcc_db_total_size_in_bytes",
                "Bytes that the state takes on disk.",
                state::diskBytes);
        gauge("etcd_debugging_mvcc_keys_total", "Keys.", () -> keys(state, health.verdict()));
        gauge(
                "etcd_debugging_auth_revision",
                "Revision of users and roles.",
                () -> state.auth().revision());
        gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "Bytes of the state that are in use.",
                state::liveBytes);
        gauge(
                "etcd_debugging_mvcc_current_revision",
                "Current revision.",
                () -> read(state, ReadView::revision));
        gauge(
                "etcd_debugging_mvcc_compact_revision",
                "Compacted revision.",
                () -> read(state, ReadView::compactRevision));
    }

    public void watches(WatchHub hub) {
        gauge("etcd_debugging_mvcc_watcher_total", "Watchers.", () -> hub.counts().watchers());
        gauge(
                "etcd_debugging_mvcc_slow_watcher_total",
                "Watchers that read from history.",
                () -> hub.counts().unsynced());
        gauge(
                "etcd_debugging_mvcc_watch_stream_total",
                "Watch streams.",
                () -> hub.counts().streams());
        metrics.usage("leme_store_watcher_bytes", "Bytes that watchers take.", hub::memory);
    }

    /// Some of these metrics have two names, because etcd has renamed them.
    public void applied(AppliedCounters counts) {
        metrics.counter(
                "etcd_debugging_mvcc_events", "Events since the start.", counts.events::sum);
        gauge(
                "etcd_debugging_mvcc_total_put_size_in_bytes",
                "Bytes of keys and values put since the start.",
                counts.putBytes::sum);
        counterWithOldName("put", "Puts applied, those in transactions too.", counts.puts::sum);
        counterWithOldName(
                "delete", "Deletions applied, those in transactions too.", counts.deletes::sum);
        counterWithOldName("txn", "Transactions applied.", counts.txns::sum);
        metrics.counter(
                "etcd_debugging_lease_granted", "Leases granted.", counts.leasesGranted::sum);
        metrics.counter(
                "etcd_debugging_lease_revoked",
                "Leases revoked or expired.",
                counts.leasesRevoked::sum);
        metrics.counter(
                "etcd_debugging_server_lease_expired",
                "Leases expired.",
                counts.leasesExpired::sum);
    }

    public void services(ClientPort.Services services, AppliedCounters counts) {
        KeyValueOperations reads = services.keyValues();
        counterWithOldName(
                "range",
                "Ranges answered, and those in transactions applied.",
                () -> reads.ranges() + counts.ranges.sum());
        metrics.counter(
                "etcd_server_read_indexes_failed",
                "Reads that got no read index.",
                reads::failedReadIndexes);
        metrics.counter(
                "etcd_server_slow_read_indexes",
                "Reads that waited longer than 500 ms for their read index.",
                reads::slowReadIndexes);
        metrics.counter(
                "etcd_debugging_lease_renewed",
                "Leases renewed here, as the leader.",
                services.leases()::renewals);
        metrics.usage("leme_store_leases", "Leases of the cluster.", services.leases()::usage);
    }

    private void counterWithOldName(String what, String help, LongSupplier value) {
        metrics.counter("etcd_mvcc_" + what, help, value);
        metrics.counter("etcd_debugging_mvcc_" + what, help, value);
    }

    public RocksLatencyMetrics disk() {
        return new RocksLatencyMetrics(
                metrics.durations(
                        "etcd_disk_backend_commit_duration",
                        "Time until an entry of the log was in the state."),
                metrics.durations(
                        "etcd_disk_backend_defrag_duration", "Duration of defragmentations."),
                metrics.durations(
                        "etcd_disk_backend_snapshot_duration", "Duration of checkpoints."));
    }

    private void gauge(String name, String help, DoubleSupplier value) {
        metrics.gauge(name, help, value);
    }

    private static long read(ReadViewSource views, ToLongFunction<ReadView> reader) {
        try (ReadView view = views.open()) {
            return reader.applyAsLong(view);
        }
    }
}
