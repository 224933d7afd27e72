package io.leme.store.ratis.log;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An empty file that exists while the end of the log is being removed.
///
/// Ratis deletes segments, shortens one and renames it, and a crash may keep any of these steps.
/// Without the marker, the result could not be told from a damaged log. With it, the log is cut
/// where it stops being contiguous. That loses nothing: the entries before the truncation are
/// untouched, and none is appended before the marker is gone.
///
/// Test: `LogInspectionTest`.
public final class TruncationMarker {
    private static final Logger LOG = LoggerFactory.getLogger(TruncationMarker.class);

    private final Path directory;
    private final Path marker;

    /// @param directory with the segments
    public TruncationMarker(Path directory) {
        this.directory = directory;
        this.marker = directory.resolve("truncating");
    }

    public void set() throws IOException {
        Files.write(marker, new byte[0]);
        DurableFiles.force(directory);
    }

    /// Removes the marker after a truncation that has succeeded. Ratis passes over its failure and
    /// reports it as done, so the files have to tell.
    ///
    /// @param index the first entry that had to be removed
    /// @throws IOException when such an entry may be left; the next start repairs the log then
    public void clearAfter(long index) throws IOException {
        for (Segment segment : Segment.in(directory)) {
            if (segment.last().orElse(Long.MAX_VALUE) >= index) {
                throw new IOException(
                        "cannot remove the entries from %d on from %s"
                                .formatted(index, segment.file()));
            }
        }
        clear();
    }

    /// Makes the truncation durable, and then removes the marker.
    private void clear() throws IOException {
        List<Segment> segments = Segment.in(directory);
        if (!segments.isEmpty()) {
            DurableFiles.force(segments.getLast().file());
        }
        DurableFiles.force(directory);
        Files.delete(marker);
        DurableFiles.force(directory);
    }

    /// Repairs what an interrupted truncation has left, if there was one.
    void recover() throws IOException {
        if (!Files.exists(marker)) {
            return;
        }
        LOG.info("repairing the end of the log, whose truncation was interrupted");
        long next = -1;
        for (Segment segment : Segment.in(directory)) {
            if (next >= 0 && segment.first() != next) {
                Files.delete(segment.file());
            } else {
                next = 1 + nameByContent(segment);
            }
        }
        clear();
    }

    /// Renames a closed segment that has fewer or more entries than its name says. A damaged one is
    /// left to [LogInspection].
    ///
    /// @return the index of its last entry
    private static long nameByContent(Segment segment) throws IOException {
        SegmentScan scan = SegmentScan.of(segment.file(), segment.first(), -1);
        long named = segment.last().orElse(scan.lastIndex());
        if (scan.damaged() || scan.lastIndex() == named || scan.lastIndex() < segment.first()) {
            return named;
        }
        Files.move(
                segment.file(), segment.closedAt(scan.lastIndex()), StandardCopyOption.ATOMIC_MOVE);
        return scan.lastIndex();
    }
}
