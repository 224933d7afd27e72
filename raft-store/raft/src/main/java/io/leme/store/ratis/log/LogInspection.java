package io.leme.store.ratis.log;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.DamagedDataException.Part;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.config.RatisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks a log, and repairs its end, before Ratis opens it.
///
/// - A power loss during a write leaves a torn record, perhaps with others behind it. None of them
///   was acknowledged, so they are cut off (etcd: `wal.Repair`). Ratis would refuse to start: it
///   fills files with zeros in advance, and takes a torn record before zeros for corruption.
/// - Other damaged records may have been acknowledged, and so may all that [AppliedMarker] knows to
///   have been on disk, however they look. Such a log needs a [LogRepair].
/// - A log that ends before the state, or has another term at the state's last entry, is deleted:
///   the state came from another member, or was on disk before the log's last entries. Ratis would
///   continue after the state, but in the log's last segment, which allows no gap. But a directory
///   that knows nothing of such a state was rolled back, and needs a repair.
/// - A truncation or a purge that was interrupted leaves gaps. The segments after the gap of a
///   truncation ([TruncationMarker]), and those before the gap of a purge, are deleted.
///
/// Test: `LogInspectionTest`.
public final class LogInspection {
    private static final Logger LOG = LoggerFactory.getLogger(LogInspection.class);

    private final Path directory;
    private final LogPosition durable;
    private final AppliedMarker marker;
    private final Consumer<Path> evict;
    private boolean contradictsState;

    /// @param durable last entry that the state contains without the log: the log must begin at or
    ///   before the next one, and no entry up to this one is ever cut off
    public LogInspection(RatisSettings settings, LogPosition durable) {
        // Without syncs, the marker can reach the disk before the entries.
        this(
                settings.segments(),
                durable,
                settings.fsync()
                        ? AppliedMarker.open(settings.directory())
                        : AppliedMarker.inMemory());
    }

    /// @param directory with Ratis' segments; need not exist
    public LogInspection(Path directory, LogPosition durable, AppliedMarker marker) {
        this(directory, durable, marker, PageCache::evict);
    }

    /// @param evict removes a file from the page cache
    LogInspection(Path directory, LogPosition durable, AppliedMarker marker, Consumer<Path> evict) {
        this.evict = evict;
        this.marker = marker;
        this.directory = directory;
        this.durable = durable;
    }

    /// A size that no entry in the segments of `directory` exceeds.
    public static int entryBound(Path directory) throws IOException {
        long largest = 0;
        for (Segment segment : Segment.in(directory)) {
            largest = Math.max(largest, Files.size(segment.file()));
        }
        return Math.clamp(largest, RatisSettings.USUAL_ENTRY_BYTES, RatisSettings.MAX_ENTRY_BYTES);
    }

    /// @throws UnusableLogException when this member must not start with this log
    public void run() throws IOException {
        if (marker.lastOnDisk() >= 0 || !Segment.in(directory).isEmpty()) {
            MetadataFile.TERM_AND_VOTE.requireIn(directory);
        }
        for (MetadataFile file : MetadataFile.values()) {
            file.refresh(directory);
        }
        new TruncationMarker(directory).recover();
        long next = -1;
        List<Segment> segments = withoutPurged(Segment.in(directory));
        for (Segment segment : segments) {
            if (next < 0 && segment.first() > durable.index() + 1) {
                throw new UnusableLogException(
                        Part.STATE,
                        "the log in %s begins with entry %d, but the state ends with entry %d"
                                .formatted(directory, segment.first(), durable.index()));
            }
            if (next >= 0 && segment.first() != next) {
                throw new UnusableLogException(
                        Part.LOG,
                        "the log in %s misses the entries %d to %d"
                                .formatted(directory, next, segment.first() - 1));
            }
            next = 1 + (segment.last().isPresent() ? closed(segment) : open(segment));
        }
        if (marker.lastOnDisk() > Math.max(next - 1, durable.index())) {
            throw new UnusableLogException(
                    Part.LOG,
                    "the log in %s lacks entry %d, which was on disk"
                            .formatted(directory, marker.lastOnDisk()));
        }
        if (!segments.isEmpty() && next <= durable.index() && marker.isOlderThan(durable.index())) {
            throw new UnusableLogException(
                    Part.LOG,
                    "the log in %s is an older copy: it ends with entry %d, the state with %d"
                            .formatted(directory, next - 1, durable.index()));
        }
        if (!segments.isEmpty() && (next <= durable.index() || contradictsState)) {
            LOG.info("deleting the log, which the state supersedes; last entry {}", next - 1);
            marker.forgetSynced();
            // The last one first: after a crash the rest still begins where the log did, and is
            // deleted at the next start.
            for (Segment segment : segments.reversed()) {
                Files.delete(segment.file());
            }
            DurableFiles.force(directory);
        }
    }

    /// Deletes the segments before a gap that the state covers.
    ///
    /// @return the others
    private List<Segment> withoutPurged(List<Segment> segments) throws IOException {
        int start = 0;
        for (int i = 1; i < segments.size(); i++) {
            long first = segments.get(i).first();
            boolean follows = segments.get(i - 1).last().equals(OptionalLong.of(first - 1));
            if (!follows && first <= durable.index() + 1) {
                start = i;
            }
        }
        for (Segment purged : segments.subList(0, start)) {
            LOG.info("deleting {}, which an interrupted purge has left", purged.file());
            Files.delete(purged.file());
        }
        return segments.subList(start, segments.size());
    }

    private SegmentScan scan(Segment segment) throws IOException {
        SegmentScan scan = SegmentScan.of(segment.file(), segment.first(), durable.index());
        contradictsState |= scan.termOfWanted() >= 0 && scan.termOfWanted() != durable.term();
        return scan;
    }

    /// @return the index of its last entry
    private long closed(Segment segment) throws IOException {
        SegmentScan scan = scan(segment);
        long last = segment.last().orElseThrow();
        if (scan.damaged() || scan.lastIndex() != last) {
            throw new UnusableLogException(
                    Part.LOG,
                    "%s is damaged at byte %d: intact up to entry %d of %d"
                            .formatted(segment.file(), scan.intactBytes(), scan.lastIndex(), last));
        }
        return last;
    }

    private long open(Segment segment) throws IOException {
        // Writes of a killed process can be read here, and may not be on disk yet.
        DurableFiles.force(segment.file());
        SegmentScan scan = scan(segment);
        if (scan.lastIndex() > marker.lastOnDisk()) {
            // After a failed sync, Linux keeps the pages as if they were written, and the next sync
            // succeeds. Only the device shows what it has.
            evict.accept(segment.file());
            scan = scan(segment);
        }
        if (!scan.damaged()) {
            return scan.lastIndex();
        }
        String damage =
                "%s is damaged at byte %d, after entry %d"
                        .formatted(segment.file(), scan.intactBytes(), scan.lastIndex());
        if (!scan.torn()) {
            throw new UnusableLogException(Part.LOG, damage + ", and not by a torn write");
        }
        long onDisk = Math.max(durable.index(), marker.lastOnDisk());
        if (scan.lastIndex() < onDisk) {
            throw new UnusableLogException(
                    Part.LOG, damage + ", though entry " + onDisk + " was on disk");
        }
        DurableFiles.truncate(segment.file(), scan.intactBytes());
        LOG.warn(
                "truncated a torn write in the log: {} now ends with entry {}, at byte {}",
                segment.file(),
                scan.lastIndex(),
                scan.intactBytes());
        return scan.lastIndex();
    }
}
