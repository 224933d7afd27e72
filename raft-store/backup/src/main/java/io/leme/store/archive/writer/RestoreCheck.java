package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.MissingEntries;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.SegmentName;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks that the bucket has the pieces that a head requires. Each run lists the pieces that the
/// last moment needs, and reads the next few of its segments. Reading its base again, and listing
/// the whole retention, each take a hundredth of the time at most. Used by one thread at a time.
final class RestoreCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreCheck.class);
    private static final int REST_FACTOR = 100;
    private static final int SEGMENTS_PER_RUN = 256;
    private static final long SEGMENT_MILLIS_PER_RUN = 500;

    /// Forgetting them only repeats their reports.
    private static final int MAX_LOSSES = 10_000;

    private final ArchiveAccess archive;
    private final HeadName own;

    /// The pieces that can't be used, and the holes, that were reported.
    private final Set<String> losses = new HashSet<>();

    private @Nullable BaseName readBase;
    private long readBaseAgainMillis;
    private long listAllAgainMillis;
    private long readSegmentsAfter = -1;

    RestoreCheck(ArchiveAccess archive, HeadName own) {
        this.archive = archive;
        this.own = own;
    }

    /// Returns whether the newest base and the segments after it lead to the end of the head.
    /// Counts every loss within the retention as a gap, once.
    ///
    /// @param present the bases in the bucket, oldest first
    boolean run(Head head, List<BaseName> present) throws IOException {
        boolean restorable = false;
        try {
            for (BaseName base : head.bases()) {
                if (!present.contains(base)) {
                    report(base + " is missing");
                }
            }
            restorable =
                    !present.isEmpty()
                            && present.getLast().index() >= head.bases().getLast().index()
                            && isStillSound(present.getLast())
                            && hasEntries(head, present.getLast());
            return restorable;
        } finally {
            archive.progress().restorable(restorable);
        }
    }

    /// Reads a whole base, unless it is known to be bad.
    boolean isSound(BaseName base) throws IOException {
        return !losses.contains(base.toString()) && canRead(base.toString(), () -> read(base));
    }

    /// A base that is read again needs only its own checksum, which shows that it has not changed.
    private void read(BaseName base) throws IOException {
        if (base.equals(readBase)) {
            archive.pieces().checkBase(base);
        } else {
            archive.pieces().verifyBase(base, archive.source()::verifyFiles);
        }
    }

    /// A new base may have the name of a bad one, which it has replaced.
    void wrote(BaseName base) {
        losses.remove(base.toString());
    }

    private boolean isStillSound(BaseName base) throws IOException {
        long began = archive.uptimeMillis();
        if (!base.equals(readBase) || began >= readBaseAgainMillis) {
            readBase = isSound(base) ? base : null;
            readBaseAgainMillis = afterRest(began);
        }
        return readBase != null;
    }

    private boolean hasEntries(Head head, BaseName newest) throws IOException {
        long began = archive.uptimeMillis();
        boolean all = began >= listAllAgainMillis;
        long from = (all ? head.bases().getFirst() : newest).index();
        var missing = new MissingEntries(from);
        var unread = new TreeSet<>(SegmentName.ORDER);
        archive.catalog()
                .unorderedSegmentsAfter(
                        own.timeline(),
                        from,
                        segment -> {
                            missing.remove(segment.first(), segment.last());
                            if (segment.last() > Math.max(readSegmentsAfter, newest.index())) {
                                unread.add(segment);
                            }
                            if (unread.size() > SEGMENTS_PER_RUN) {
                                unread.removeLast();
                            }
                            return true;
                        });
        if (all) {
            listAllAgainMillis = afterRest(began);
        }
        head.gaps().forEach(gap -> missing.remove(gap.first(), gap.last()));
        boolean whole = true;
        // A listing may lack segments that were written while it ran.
        long end = head.end().index();
        for (var hole : missing.upTo(end).headMap(end, true).entrySet()) {
            report(MissingEntries.text(own.timeline(), hole.getKey(), hole.getValue()));
            whole &= hole.getValue() <= newest.index();
        }
        return whole && readSome(unread);
    }

    /// The next run goes on where this one stops, and after the last segment with the first.
    private boolean readSome(Set<SegmentName> segments) throws IOException {
        long deadline = archive.uptimeMillis() + SEGMENT_MILLIS_PER_RUN;
        for (SegmentName segment : segments) {
            if (!canRead(segment.toString(), () -> archive.pieces().readSegment(segment))) {
                return false;
            }
            readSegmentsAfter = segment.last();
            if (archive.uptimeMillis() >= deadline) {
                return true;
            }
        }
        if (segments.size() < SEGMENTS_PER_RUN) {
            readSegmentsAfter = -1;
        }
        return true;
    }

    private boolean canRead(String piece, ArchiveProgress.Attempt reading) throws IOException {
        try {
            reading.run();
            return true;
        } catch (BadPieceException bad) {
            report(String.valueOf(bad.getMessage()));
            losses.add(piece);
            return false;
        }
    }

    private long afterRest(long beganMillis) {
        return beganMillis + REST_FACTOR * (archive.uptimeMillis() - beganMillis);
    }

    private void report(String loss) throws IOException {
        if (losses.contains(loss)) {
            return;
        }
        if (archive.pieces().fingerprint(own) == Pieces.NO_HEAD) {
            // The whole archive may be away, and come back.
            throw new IOException(own + " is missing");
        }
        if (losses.size() >= MAX_LOSSES) {
            losses.clear();
        }
        losses.add(loss);
        archive.progress().gap();
        LOG.warn("archive: {}; `leme snapshot verify` tells what can still be restored", loss);
    }
}
