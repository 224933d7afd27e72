package io.leme.store.archive.restore;

import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/// Chooses the timeline that holds a moment, and refuses to guess between several.
final class TimelineChoice {
    private TimelineChoice() {}

    /// The result has a base from which `point` may be reached.
    static TimelineContents of(ArchiveReader archive, RestorePoint point, RestoreLog log)
            throws IOException {
        List<TimelineContents> all = new ArrayList<>();
        for (Timeline timeline : archive.timelines()) {
            TimelineContents contents = archive.contents(timeline);
            if (contents.bases().isEmpty()) {
                log.line("warning: timeline " + timeline + " has no base");
            } else {
                all.add(contents);
            }
        }
        if (all.isEmpty()) {
            throw new IOException("the archive has no base");
        }
        List<TimelineContents> begun =
                all.stream()
                        .filter(each -> point.isFrom(each.bases().getFirst()))
                        .sorted(Comparator.comparingLong(TimelineContents::endMillis))
                        .toList();
        if (begun.isEmpty()) {
            throw refusal(log.point(point) + " is before the archive", all, log);
        }
        List<TimelineContents> fitting =
                begun.stream().filter(each -> fits(each, point, begun.getLast())).toList();
        if (fitting.size() > 1) {
            throw refusal(
                    "several timelines may hold "
                            + log.point(point)
                            + "; choose one with --timeline",
                    fitting,
                    log);
        }
        return fitting.isEmpty() ? begun.getLast() : fitting.getFirst();
    }

    /// @param latest the timeline that reaches furthest
    private static boolean fits(
            TimelineContents timeline, RestorePoint point, TimelineContents latest) {
        return switch (point) {
            case RestorePoint.End _ ->
                    timeline.endMillis() >= latest.bases().getFirst().timeMillis();
            // Without a head, its end is unknown.
            case RestorePoint.AtTime(long millis) ->
                    timeline.endMillis() >= millis || timeline.head().isEmpty();
            case RestorePoint.AtRevision _ -> true;
        };
    }

    static IOException refusal(String reason, List<TimelineContents> timelines, RestoreLog log) {
        return new IOException(
                reason
                        + timelines.stream()
                                .map(each -> "\n  " + each.describe(log))
                                .collect(Collectors.joining()));
    }
}
