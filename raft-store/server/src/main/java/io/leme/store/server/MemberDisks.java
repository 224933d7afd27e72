package io.leme.store.server;

import io.leme.common.file.OwnerOnly;
import io.leme.store.apply.Applier;
import io.leme.store.base.Ticker;
import io.leme.store.ratis.RatisNode;
import io.leme.store.service.maintenance.DiskMonitor;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.store.storage.files.LogDirectory;
import io.leme.store.storage.space.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The directory of a member's log, and the file systems to which the member writes.
///
/// @param volumes that of the data directory, and that of the log if it is another one
public record MemberDisks(Path log, List<Volume> volumes) {
    private static final Duration CHECK = Duration.ofMillis(200);

    public MemberDisks {
        volumes = List.copyOf(volumes);
    }

    /// Makes room for a start, and puts the log into its place.
    ///
    /// @param root the data directory, which is locked
    /// @throws IOException when a disk is too full for a start, or the log cannot be placed
    public static MemberDisks open(Path root, Optional<Path> walDirectory) throws IOException {
        Volume data = Volume.open(root);
        Path log;
        try {
            log = LogDirectory.prepare(root, walDirectory);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage() + ": " + e.getCause(), e);
        }
        // With `--wal-dir` the log is behind a link.
        OwnerOnly.restrictTree(log.toRealPath());
        if (device(log).equals(device(root))) {
            return new MemberDisks(log, List.of(data));
        }
        // The reserve is inside the log's directory, because its parent may be on another disk.
        return new MemberDisks(log, List.of(data, Volume.open(log.toRealPath())));
    }

    /// Watches the free space until the result is closed. The check is not slowed on an idle
    /// member, because other programs may fill the disk before its next write.
    public PeriodicTasks monitor(
            Applier state, RatisNode node, SpaceQuota quota, StoreExecutors threads) {
        var monitor = new DiskMonitor(volumes, state, node.space(), quota, Ticker.SYSTEM);
        quota.checkDiskWith(monitor::run);
        node.health().watchSpace(monitor::space);
        var tasks = new PeriodicTasks(threads.disks);
        tasks.submit(monitor::run);
        tasks.scheduleSteadily(CHECK, monitor::run);
        return tasks;
    }

    private static Object device(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev");
    }
}
