package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadAnnex;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.MissingEntries;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.BackendFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Verifies one timeline in a single pass over its segments. After a piece that can't be used, the
/// replay goes on from the next base.
final class TimelineVerifier implements AutoCloseable {
    /// With a wrong key, each of a million segments is a problem.
    private static final int MAX_PROBLEMS = 10_000;

    private final ArchiveReader archive;
    private final TimelineContents timeline;
    private final Path scratch;
    private final BackendFactory backends;
    private final RestoreLog log;

    private final Deque<BaseName> laterBases;
    private final MissingEntries missing;
    private final List<Problem> problems = new ArrayList<>();
    private final List<String> restorable = new ArrayList<>();
    private @Nullable Span span;
    private long segments;
    private long lastWriterTerm;
    private int comparedBases;

    /// @param index of the last entry that it concerns
    private record Problem(long index, String text) {}

    /// Moments that follow each other without a hole: from `first` to `state`, which was replayed
    /// from `latest`.
    private record Span(BaseName first, BaseName latest, ReplayedState state) {
        long index() {
            return state.applied().index();
        }
    }

    TimelineVerifier(
            ArchiveReader archive,
            TimelineContents timeline,
            Path scratch,
            BackendFactory backends,
            RestoreLog log) {
        this.archive = archive;
        this.timeline = timeline;
        this.scratch = scratch;
        this.backends = backends;
        this.log = log;
        this.laterBases = new ArrayDeque<>(timeline.bases());
        this.missing = new MissingEntries(firstIndex(timeline));
    }

    private static long firstIndex(TimelineContents timeline) {
        return timeline.bases().isEmpty() ? -1 : timeline.bases().getFirst().index();
    }

    ArchiveVerifier.TimelineReport run() throws IOException {

        archive.segmentsAfter(timeline.timeline(), firstIndex(timeline), log, this::take);
        boolean stopped = problems.size() >= MAX_PROBLEMS;
        if (!stopped) {
            visitBasesUpTo(Long.MAX_VALUE);
        }
        endSpan();
        checkHeads();
        if (stopped) {
            report(Long.MAX_VALUE, "too many problems; the rest was not read");
        } else if (timeline.bases().isEmpty()) {
            report(Long.MAX_VALUE, timeline.timeline() + "/bases/ has no base");
        } else {
            addMissingEntries();
        }
        return new ArchiveVerifier.TimelineReport(
                timeline.timeline(),
                timeline.bases().size(),
                segments,
                comparedBases,
                restorable,
                notes(),
                lastingProblems());
    }

    private List<String> notes() throws IOException {
        List<String> notes =
                new ArrayList<>(log.jumps(timeline.head().map(Head::clockRuns).orElse(List.of())));
        for (var other : timeline.others().entrySet()) {
            if (other.getValue() == HeadAnnex.VANISHED && !archive.holds(other.getKey())) {
                notes.add(
                        "its cluster wrote %s before, which is not in this archive"
                                .formatted(other.getKey()));
            }
        }
        return notes;
    }

    private boolean take(ArchiveReader.PendingSegment pending) throws IOException {
        SegmentName name = pending.name();
        segments++;
        lastWriterTerm = Math.max(lastWriterTerm, name.writerTerm());
        missing.remove(name.first(), name.last());
        try {
            replay(name, pending.await());
        } catch (BadPieceException bad) {
            report(name.last(), String.valueOf(bad.getMessage()));
        } catch (MalformedBytesException unknown) {
            report(name.last(), name + " cannot be applied: " + unknown.getMessage());
        }
        return problems.size() < MAX_PROBLEMS;
    }

    private void replay(SegmentName name, LogSegment segment) throws IOException {
        while ((span == null || span.index() < name.first() - 1) && hasBaseUpTo(name.last())) {
            visit(laterBases.remove());
        }
        if (span == null || span.index() < name.first() - 1 || span.index() > name.last()) {
            return;
        }
        for (CommittedEntry entry : span.state().next(name, segment)) {
            visitBasesUpTo(entry.position().index() - 1);
            span.state().apply(entry);
        }
        log.progress(span.state().position());
    }

    private boolean hasBaseUpTo(long index) {
        return !laterBases.isEmpty() && laterBases.getFirst().index() <= index;
    }

    private void visitBasesUpTo(long index) throws IOException {
        while (hasBaseUpTo(index)) {
            visit(laterBases.remove());
        }
    }

    /// Goes on from the base, if it can be used.
    private void visit(BaseName base) throws IOException {
        log.line("reading " + base);
        ReplayedState state;
        try {
            state = ReplayedState.unpack(archive.pieces(log), base, scratch, backends);
        } catch (BadPieceException bad) {
            report(base.index(), String.valueOf(bad.getMessage()));
            return;
        }
        BaseName first = base;
        if (span != null && span.index() == base.index() && matches(span, base, state)) {
            first = span.first();
            close();
        }
        endSpan();
        span = new Span(first, base, state);
    }

    private boolean matches(Span replayed, BaseName base, ReplayedState state) {
        if (replayed.state().position().equals(state.position())
                && replayed.state().hash().equals(state.hash())) {
            comparedBases++;
            return true;
        }
        report(
                base.index(),
                "%s differs from the state that %s and the entries after it give"
                        .formatted(base, replayed.latest()));
        return false;
    }

    private void endSpan() {
        if (span == null) {
            return;
        }
        StatePosition end = span.state().position();
        long endMillis =
                Math.max(
                        Math.max(end.timeMillis(), span.latest().timeMillis()),
                        timeline.unchangedUntil(span.index()));
        if (span.index() >= timeline.endIndex()
                && timeline.clockRuns().stream().anyMatch(ClockRun::afterJump)) {
            // The state and its base may have the time of a wrong clock.
            endMillis = timeline.endMillis();
        }
        restorable.add(
                "from %s to %s"
                        .formatted(
                                log.moment(span.first().revision(), span.first().timeMillis()),
                                log.moment(end.revision(), endMillis)));
        close();
    }

    /// A leader writes its head before its first segment.
    private void checkHeads() throws IOException {
        timeline.headProblem().ifPresent(text -> report(Long.MAX_VALUE, text));
        List<HeadName> heads = archive.heads(timeline.timeline());
        if (heads.isEmpty()) {
            return;
        }
        if (heads.getLast().term() < lastWriterTerm) {
            var lost = new HeadName(timeline.timeline(), lastWriterTerm);
            report(Long.MAX_VALUE, lost + " is missing");
        }
        for (HeadName earlier : heads.subList(0, heads.size() - 1)) {
            try {
                archive.pieces().readHead(earlier);
            } catch (BadPieceException bad) {
                // The leader deletes earlier heads.
                if (archive.heads(timeline.timeline()).contains(earlier)) {
                    report(Long.MAX_VALUE, String.valueOf(bad.getMessage()));
                }
            }
        }
    }

    private void addMissingEntries() {
        for (Head.Gap gap : timeline.gaps()) {
            missing.remove(gap.first(), gap.last());
            report(gap.last() - 1, timeline.timeline() + " has " + log.gap(gap));
        }
        missing.upTo(timeline.head().map(head -> head.end().index()).orElse(-1L))
                .forEach((first, last) ->
                        report(last, MissingEntries.text(timeline.timeline(), first, last)));
    }

    private void report(long index, String text) {
        problems.add(new Problem(index, text));
    }

    /// Leaves out the pieces that a running cluster has deleted meanwhile, as their retention
    /// ended.
    private List<String> lastingProblems() throws IOException {
        long keptFrom = problems.isEmpty() ? -1 : firstIndex(archive.contents(timeline.timeline()));
        return problems.stream()
                .filter(problem -> keptFrom == firstIndex(timeline) || problem.index() >= keptFrom)
                .sorted(Comparator.comparingLong(Problem::index))
                .map(Problem::text)
                .toList();
    }

    @Override
    public void close() {
        if (span != null) {
            span.state().close();
            span = null;
        }
    }
}
