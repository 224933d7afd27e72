package io.leme.store.service.maintenance;

import io.leme.store.command.MemberAlarm;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.storage.space.Volume.Room;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Limits the state to `--quota-backend-bytes` and to its disk: a request that would exceed either
/// is refused, and raises the NOSPACE alarm, which stops growth on all members until it is
/// disarmed. A full disk raises no alarm while the other members have room, because this one steps
/// aside instead.
///
/// Both are measured by periodic tasks ([#measure], [#limitToDisk]), so that a request only reads
/// numbers. What is written between two measurements may exceed the quota. Threads: any.
public final class SpaceQuota {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceQuota.class);

    /// A value is written to the log, to its key and to its event.
    private static final int COPIES_ON_DISK = 3;

    /// With more spare bytes, requests are not counted: those in flight cannot fill the disk.
    private static final long PLENTY_BYTES = 2L << 30;

    /// Limit of the bytes that are admitted between two measurements during an alarm.
    private static final long MAX_BYTES_DURING_ALARM = 64 << 10;

    private final long quotaBytes;
    private final LongSupplier size;
    private final MemberAlarm alarm;
    private final Alarms alarms;
    private final BooleanSupplier othersHaveRoom;
    private final AtomicBoolean refusedForDisk = new AtomicBoolean();
    private final AtomicBoolean raising = new AtomicBoolean();
    private volatile long usedBytes;
    private volatile @Nullable Room disk;
    private volatile Runnable diskCheck = () -> {};

    /// Disk space for admitted requests that may not be written yet. Each measurement halves it.
    private final AtomicLong admittedBytes = new AtomicLong();

    /// Bytes that were admitted during an alarm. Each measurement subtracts the limit once.
    private final AtomicLong bytesDuringAlarm = new AtomicLong();

    /// The size of the state when the disk was last not full, or the alarm last raised.
    private long toleratedBytes;

    /// @param quotaBytes negative for no limit
    public SpaceQuota(
            long quotaBytes,
            LongSupplier size,
            long member,
            Alarms alarms,
            BooleanSupplier othersHaveRoom) {
        this.othersHaveRoom = othersHaveRoom;
        this.quotaBytes = quotaBytes < 0 ? Long.MAX_VALUE : quotaBytes;
        this.size = size;
        this.alarm = new MemberAlarm(member, MemberAlarm.Kind.NO_SPACE);
        this.alarms = alarms;
        measure();
        toleratedBytes = usedBytes;
    }

    /// The quota, or 0 without one.
    public long quotaBytes() {
        return quotaBytes == Long.MAX_VALUE ? 0 : quotaBytes;
    }

    /// Measures the current size.
    public void measure() {
        usedBytes = size.getAsLong();
        bytesDuringAlarm.updateAndGet(bytes -> Math.max(0, bytes - MAX_BYTES_DURING_ALARM));
    }

    /// Measures the size and the disk at once, because the next request may rely on freed space.
    void measureAfterDefragment() {
        measure();
        diskCheck.run();
    }

    /// Sets what measures the disk and calls [#limitToDisk].
    public void checkDiskWith(Runnable check) {
        diskCheck = check;
    }

    /// Takes a measurement of the disk, one at a time. Raises the alarm if the state grows on a
    /// full disk, as it does by the requests that other members admit.
    void limitToDisk(Room room) {
        disk = room;
        admittedBytes.updateAndGet(bytes -> bytes / 2);
        long used = usedBytes;
        if (room.spareBytes() >= 0 || used < toleratedBytes || isRaised()) {
            toleratedBytes = used;
        } else if (used - toleratedBytes > room.margins().workingBytes() / 4
                && !othersHaveRoom.getAsBoolean()) {
            raise(room);
        }
    }

    /// Whether a request was left to the other members since the last call.
    boolean takeRefusal() {
        return refusedForDisk.getAndSet(false);
    }

    /// Whether the alarm of this member is raised.
    boolean isRaised() {
        return alarms.known().contains(alarm);
    }

    /// Whether a tenth of the quota is free, and the disk has its margin to spare.
    boolean hasRoom() {
        Room room = disk;
        return usedBytes < quotaBytes - quotaBytes / 10 && (room == null || room.hasMargin());
    }

    /// @throws StoreErrorException NO_SPACE when another `costBytes` would reach the quota, or do
    ///   not fit on the disk; STEPPED_ASIDE when they fit on those of the others
    public void require(long costBytes) {
        Room room = disk;
        if (usedBytes + costBytes >= quotaBytes) {
            raise(usedBytes + " of " + quotaBytes + " bytes are used");
        } else if (room != null && !fits(costBytes * COPIES_ON_DISK, room.spareBytes())) {
            if (othersHaveRoom.getAsBoolean() && !isRaised()) {
                refusedForDisk.set(true);
                throw new StoreErrorException(StoreError.STEPPED_ASIDE);
            }
            raise(room);
        } else if (!floodsLog(costBytes)) {
            return;
        }
        throw new StoreErrorException(StoreError.NO_SPACE);
    }

    /// During an alarm, a request is refused when it is applied, and by then it is in the log of
    /// every member. So only few are admitted: they succeed if the alarm has ended meanwhile.
    private boolean floodsLog(long costBytes) {
        List<MemberAlarm> raised = alarms.known();
        if (raised.isEmpty() || raised.stream().noneMatch(each -> each.kind() == alarm.kind())) {
            return false;
        }
        if (bytesDuringAlarm.get() > MAX_BYTES_DURING_ALARM) {
            return true;
        }
        bytesDuringAlarm.addAndGet(costBytes);
        return false;
    }

    private boolean fits(long bytes, long spare) {
        if (spare > PLENTY_BYTES || admittedBytes.addAndGet(bytes) <= spare) {
            return true;
        }
        admittedBytes.addAndGet(-bytes);
        return false;
    }

    private void raise(Room room) {
        raise(room + ", beside room for the writes in flight");
    }

    private void raise(String reason) {
        if (!isRaised() && raising.compareAndSet(false, true)) {
            LOG.warn("no space: {}", reason);
            var _ = alarms.change(alarm, true).whenComplete((done, failure) -> raising.set(false));
        }
    }
}
