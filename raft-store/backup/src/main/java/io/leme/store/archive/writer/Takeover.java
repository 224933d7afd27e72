package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.ClockRuns;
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

/// Finds the end of a timeline for a new leader, and checks that it is part of the leader's
/// history. A copy of a data directory names the same timeline as the original, but once either has
/// gone on, they differ in what an index means.
final class Takeover {
    private final ArchiveAccess archive;
    private final HeadName own;

    /// The last segment that continues the head.
    private Optional<LogSegment> last = Optional.empty();

    /// A timeline that can be continued.
    ///
    /// @param head the latest one
    /// @param end the last entry, which may be after that of the head
    /// @param clockRuns up to that entry
    record Found(Head head, LogPosition end, List<ClockRun> clockRuns) {}

    private Takeover(ArchiveAccess archive, HeadName own) {
        this.archive = archive;
        this.own = own;
    }

    /// Returns nothing if the bucket does not hold the timeline.
    ///
    /// @param own the head that this leader is going to write
    /// @param again whether it has written that head before
    /// @throws ForeignTimelineException also when the pieces at the end can't be read
    static Optional<Found> find(ArchiveAccess archive, HeadName own, boolean again)
            throws IOException {
        try {
            return new Takeover(archive, own).find(again);
        } catch (BadPieceException bad) {
            throw new ForeignTimelineException(Objects.requireNonNull(bad.getMessage()));
        }
    }

    private Optional<Found> find(boolean again) throws IOException {
        List<HeadName> heads = archive.catalog().heads(own.timeline());
        Optional<Head> latest =
                heads.isEmpty()
                        ? headOfSoleBase()
                        : Optional.of(archive.pieces().readHead(heads.getLast()));
        if (latest.isEmpty()) {
            return Optional.empty();
        }
        Head head = latest.get();
        var runs = new ClockRuns(head.clockRuns(), () -> false);
        Optional<LogSegment> segment = lastSegment(head, runs);
        LogPosition end = segment.map(LogSegment::end).orElse(head.end());
        // After the reads: a leader that is confirmed now has all that an earlier one has archived.
        if (!archive.source().confirmLeadership(own.term())) {
            throw new IOException("the leadership was not confirmed");
        }
        long latestTerm = again ? own.term() : own.term() - 1;
        if (head.name().term() > latestTerm || end.index() > archive.source().appliedIndex()) {
            throw new ForeignTimelineException(
                    "it is ahead of this cluster, at entry %d in term %d"
                            .formatted(end.index(), head.name().term()));
        }
        requireInLog(end, segment);
        archive.progress().clockJumped(runs.takeJumps());
        return Optional.of(new Found(head, end, runs.list()));
    }

    /// A base alone is from a leader that did not get to write the first head.
    private Optional<Head> headOfSoleBase() throws IOException {
        List<BaseName> bases = archive.catalog().bases(own.timeline());
        if (bases.isEmpty()) {
            return Optional.empty();
        }
        archive.catalog()
                .unorderedSegmentsAfter(
                        own.timeline(),
                        -1,
                        _ -> {
                            throw new ForeignTimelineException("it has no head");
                        });
        BaseName base = bases.getFirst();
        return Optional.of(
                new Head(
                        new HeadName(own.timeline(), 0),
                        archive.source().clusterId(),
                        archive.pieces().checkBase(base),
                        0,
                        List.of(base),
                        List.of()));
    }

    /// Empty if the timeline ends with a base.
    private Optional<LogSegment> lastSegment(Head head, ClockRuns runs) throws IOException {
        long known = head.end().index();
        archive.catalog()
                .segmentsAfter(
                        own.timeline(),
                        known - 1,
                        segment -> {
                            if (segment.first()
                                    <= last.map(each -> each.end().index()).orElse(known) + 1) {
                                last = Optional.of(read(segment, runs));
                            }
                            return true;
                        });
        if (last.isEmpty() && head.bases().stream().noneMatch(base -> base.index() == known)) {
            throw new ForeignTimelineException(
                    "the segment with entry %d is missing".formatted(known));
        }
        return last;
    }

    private LogSegment read(SegmentName name, ClockRuns runs) throws IOException {
        LogSegment segment = archive.pieces().readSegment(name);
        for (CommittedEntry entry : segment.entries()) {
            runs.addEntry(entry.position().index(), archive.source().millisOf(entry));
        }
        return segment;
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
