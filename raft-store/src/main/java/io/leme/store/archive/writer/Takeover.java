package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the end of a timeline for a new leader, and checks that it is part of the leader's
/// history. A copy of a data directory names the same timeline as the original, but once either has
/// gone on, they differ in what an index means.
final class Takeover {
    private final ArchiveAccess archive;
    private final HeadName own;

    /// The last segment that continues the head.
    private @Nullable SegmentName last;

    private Takeover(ArchiveAccess archive, HeadName own) {
        this.archive = archive;
        this.own = own;
    }

    /// Returns the latest head with the true end of the timeline, or nothing if it has not begun.
    ///
    /// @param own the head that this leader is going to write
    /// @throws ForeignTimelineException also when the pieces at the end can't be read
    static Optional<Head> find(ArchiveAccess archive, HeadName own) throws IOException {
        try {
            return new Takeover(archive, own).find();
        } catch (BadPieceException bad) {
            throw new ForeignTimelineException(Objects.requireNonNull(bad.getMessage()));
        }
    }

    private Optional<Head> find() throws IOException {
        List<HeadName> heads = archive.catalog().heads(own.timeline());
        if (heads.isEmpty()) {
            // A base alone is from a leader that did not get to write the first head.
            archive.catalog()
                    .segmentsAfter(
                            own.timeline(),
                            -1,
                            _ -> {
                                throw new ForeignTimelineException("it has no head");
                            });
            return Optional.empty();
        }
        Head head = archive.pieces().readHead(heads.getLast());
        Optional<LogSegment> segment = lastSegment(head);
        LogPosition end = segment.map(LogSegment::end).orElse(head.end());
        // After the reads: a leader that is confirmed now has all that an earlier one has archived.
        if (!archive.source().confirmLeadership(own.term())) {
            throw new IOException("the leadership was not confirmed");
        }
        if (head.name().term() >= own.term() || end.index() > archive.source().appliedIndex()) {
            throw new ForeignTimelineException(
                    "it is ahead of this cluster, at entry %d in term %d"
                            .formatted(end.index(), head.name().term()));
        }
        requireInLog(end, segment);
        return Optional.of(
                new Head(
                        own,
                        archive.source().clusterId(),
                        end,
                        head.completeMillis(),
                        head.bases(),
                        head.gaps()));
    }

    /// Empty if the timeline ends with a base.
    private Optional<LogSegment> lastSegment(Head head) throws IOException {
        long known = head.end().index();
        archive.catalog()
                .segmentsAfter(
                        own.timeline(),
                        known - 1,
                        segment -> {
                            if (segment.first() <= (last == null ? known : last.last()) + 1) {
                                last = segment;
                            }
                            return true;
                        });
        if (last != null) {
            return Optional.of(archive.pieces().readSegment(last));
        }
        if (head.bases().stream().noneMatch(base -> base.index() == known)) {
            throw new ForeignTimelineException(
                    "the segment with entry %d is missing".formatted(known));
        }
        return Optional.empty();
    }

    /// Copies reach the same terms, so commands are compared too: each has a random number of the
    /// process that proposed it.
    private void requireInLog(LogPosition end, Optional<LogSegment> segment) throws IOException {
        boolean same =
                fromLog(end.index()).stream().allMatch(entry -> entry.position().equals(end));
        Optional<CommittedEntry> archived =
                segment.flatMap(found ->
                        found.entries().reversed().stream()
                                .filter(entry -> entry.envelopes().hasRemaining())
                                .findFirst());
        if (archived.isPresent()) {
            same &=
                    fromLog(archived.get().position().index()).stream()
                            .allMatch(archived.get()::equals);
        }
        if (!same) {
            throw new ForeignTimelineException(
                    "it has other entries up to %d than this cluster".formatted(end.index()));
        }
    }

    /// Empty if the log no longer has the entry.
    private List<CommittedEntry> fromLog(long index) throws IOException {
        return archive.source().log().read(index, index, 1);
    }
}
