package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.ClockRuns;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.CommittedEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The entries of a timeline among which a time has to be looked for.
///
/// @param run has the time, or is the last one before it
/// @param complete whether no entry after the run can precede the time. Otherwise the archive ends
///   there or has a hole, and a replay only serves to tell which.
record TimeWindow(ClockRun run, boolean complete) {
    /// One window for each time that the clock has shown `millis`.
    static List<TimeWindow> around(List<ClockRun> runs, long millis) {
        List<ClockRun> found =
                new ArrayList<>(runs.stream().filter(run -> run.contains(millis)).toList());
        boolean wasRead = !found.isEmpty();
        for (int i = 1; i < runs.size() && !wasRead; i++) {
            if (isBetween(runs, i, millis) && ClockRuns.isAfterPause(runs, i)) {
                found.add(runs.get(i - 1));
            }
        }
        return found.stream().map(run -> new TimeWindow(run, true)).toList();
    }

    private static boolean isBetween(List<ClockRun> runs, int place, long millis) {
        return runs.get(place - 1).toMillis() < millis && millis < runs.get(place).fromMillis();
    }

    /// @throws IOException when the clock has skipped or repeated the time
    static TimeWindow find(
            ArchiveReader archive, TimelineContents timeline, long millis, RestoreLog log)
            throws IOException {
        List<ClockRun> runs = runsToTheEnd(archive, timeline, log);
        List<TimeWindow> windows = around(runs, millis);
        if (windows.size() == 1) {
            return windows.getFirst();
        }
        if (windows.isEmpty()) {
            for (int i = runs.size(); i > 0; i--) {
                ClockRun run = runs.get(i - 1);
                if (i == runs.size()
                        ? millis > run.toMillis()
                        : isBetween(runs, i, millis)
                                && run.lastIndex() < runs.get(i).firstIndex()) {
                    return new TimeWindow(run, false);
                }
            }
        }
        String reason =
                "the cluster's clock has repeated " + log.time(millis) + "; use --at-revision";
        if (windows.isEmpty()) {
            long before =
                    runs.stream()
                            .mapToLong(ClockRun::toMillis)
                            .filter(end -> end < millis)
                            .max()
                            .orElse(millis);
            reason =
                    ("the cluster was stopped at %s, or its clock has skipped that time;"
                                    + " use --at %s, which is the last time before,"
                                    + " or --at-revision")
                            .formatted(log.time(millis), log.time(before));
        }
        throw TimelineChoice.refusal(reason, List.of(timeline), log);
    }

    /// Adds the times of the segments and bases that the head does not know.
    private static List<ClockRun> runsToTheEnd(
            ArchiveReader archive, TimelineContents timeline, RestoreLog log) throws IOException {
        var runs = new ClockRuns(timeline.clockRuns(), () -> false);
        archive.segmentsAfter(
                timeline.timeline(),
                timeline.clockRuns().getLast().lastIndex(),
                log,
                segment -> {
                    log.progress(() -> "reading the times of " + segment.name());
                    try {
                        for (CommittedEntry entry : segment.await().entries()) {
                            runs.addEntry(
                                    entry.position().index(),
                                    EnvelopeCodec.firstMillis(entry.envelopes()));
                        }
                        return true;
                    } catch (BadPieceException bad) {
                        // It leaves a hole, which the replay names if it matters.
                        return !bad.needsKey();
                    }
                });
        BaseName newest = timeline.bases().getLast();
        if (timeline.head().isEmpty() && newest.index() >= runs.list().getLast().lastIndex()) {
            runs.addReading(newest.index(), newest.timeMillis());
        }
        return runs.list();
    }

    /// Whether no entry of a base is after the time.
    boolean isFrom(BaseName base, long millis) {
        return base.index() <= run.firstIndex()
                || (base.index() <= run.lastIndex() && base.timeMillis() <= millis);
    }
}
