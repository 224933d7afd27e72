package io.leme.store.service.maintenance;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.LogSpace;
import io.leme.store.storage.space.DiskMargins;
import io.leme.store.storage.space.UnflushedRows;
import io.leme.store.storage.space.Volume;
import io.leme.store.storage.space.Volume.Room;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the free space of a member's disks. It tells the [SpaceQuota] what may still be filled,
/// reports a shortage, and frees the space of the log during one.
///
/// Called by a periodic task, and after a defragmentation.
public final class DiskMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);

    /// The log is purged when a shortage has lasted this long, or is there at the start. The other
    /// members have its entries by then, and need no checkpoint, for which they may have no room
    /// either.
    private static final long PURGE_DELAY_NANOS = Duration.ofSeconds(2).toNanos();

    /// During a shortage, the state is flushed after this much of the log, so that it can be
    /// purged.
    private static final long PURGE_STEP_BYTES = 1 << 20;

    private final List<Volume> volumes;
    private final UnflushedRows unflushed;
    private final LogSpace log;
    private final SpaceQuota quota;
    private final Ticker ticker;

    private boolean full;
    private volatile DiskSpace space = DiskSpace.ENOUGH;
    private long purgeNanos;

    /// @param volumes that of the state first
    public DiskMonitor(
            List<Volume> volumes,
            UnflushedRows unflushed,
            LogSpace log,
            SpaceQuota quota,
            Ticker ticker) {
        this.volumes = List.copyOf(volumes);
        this.unflushed = unflushed;
        this.log = log;
        this.quota = quota;
        this.ticker = ticker;
        this.purgeNanos = ticker.nanos();
    }

    public synchronized void run() {
        long unflushedBytes = unflushed.unflushedBytes();
        List<Room> rooms =
                volumes.stream()
                        .map(each -> each.check(each == volumes.getFirst() ? unflushedBytes : 0))
                        .toList();
        Room least = rooms.stream().min(Comparator.comparingLong(Room::spareBytes)).orElseThrow();
        quota.limitToDisk(least);
        report(least);
        flushIfDue(unflushedBytes, rooms.getFirst());
        limitUnflushed(unflushedBytes, rooms.getFirst());
        if (full && ticker.nanos() - purgeNanos >= 0) {
            log.purgeDurable();
        }
        if (!full) {
            purgeNanos = ticker.nanos() + PURGE_DELAY_NANOS;
        }
    }

    /// The last measurement, for the judgment of health. Never waits.
    public DiskSpace space() {
        return space;
    }

    private void flushIfDue(long unflushedBytes, Room room) {
        boolean due =
                (!room.hasPlenty() && unflushedBytes > room.margins().unflushedBytes())
                        || (full && log.unflushedEntryBytes() > PURGE_STEP_BYTES);
        if (due && flushFits(unflushedBytes, room)) {
            log.flushState();
        }
    }

    private void limitUnflushed(long unflushedBytes, Room room) {
        long limit = room.margins().maxUnflushedBytes();
        boolean limited = !room.hasPlenty() && flushFits(Math.max(unflushedBytes, limit), room);
        unflushed.limitUnflushed(limited ? limit : UnflushedRows.NO_LIMIT);
    }

    /// A flush that fails ends the member. Rows that do not fit stay in memory, where they can
    /// still be deleted.
    private static boolean flushFits(long bytes, Room room) {
        return bytes + DiskMargins.START_BYTES < room.freeBytes();
    }

    /// A shortage begins when writes are refused, and ends with a margin.
    private void report(Room room) {
        boolean refused = quota.takeRefusal();
        boolean fullNow =
                room.spareBytes() < 0
                        || (!room.hasMargin() && (full || refused || quota.isRaised()));
        if (fullNow && !full) {
            LOG.warn(
                    "{}, beside room for the writes in flight: this member refuses writes that need"
                            + " space. Delete keys, compact and defragment, or enlarge the disk;"
                            + " then disarm the alarm NOSPACE if it is raised",
                    room);
        } else if (full && !fullNow) {
            LOG.info("space is available again: {}", room);
        }
        full = fullNow;
        space = full ? DiskSpace.FULL : room.hasMargin() ? DiskSpace.ENOUGH : DiskSpace.LOW;
    }
}
