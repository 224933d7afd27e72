package io.leme.store.archive.restore;

import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Chooses the timeline that holds a moment, and refuses to guess between several.
record TimelineChoice(List<TimelineContents> all) {
    /// Replays a timeline to find out whether it ends before a revision.
    interface RevisionBound {
        boolean endsBefore(TimelineContents timeline, long revision) throws IOException;
    }

    /// The result has a base. The other timelines are named in the log.
    static TimelineContents of(
            ArchiveReader archive, RestorePoint point, RevisionBound bound, RestoreLog log)
            throws IOException {
        List<TimelineContents> all = new ArrayList<>();
        for (Timeline timeline : archive.timelines()) {
            TimelineContents contents = archive.contents(timeline);
            if (contents.bases().isEmpty()) {
                log.warn("timeline " + timeline + " has no base");
            } else {
                all.add(contents);
            }
        }
        if (all.isEmpty()) {
            throw new IOException("the archive has no base");
        }
        var choice = new TimelineChoice(all);
        List<TimelineContents> meant =
                switch (point) {
                    case RestorePoint.End _ -> choice.atEnd();
                    case RestorePoint.AtTime(long millis) -> choice.atTime(millis);
                    case RestorePoint.AtRevision(long revision) ->
                            choice.atRevision(revision, bound);
                };
        if (meant.isEmpty()) {
            throw refusal(log.point(point) + " is before the archive", all, log);
        }
        if (meant.size() > 1) {
            throw refusal(
                    "several timelines may hold "
                            + log.point(point)
                            + "; choose one with --timeline",
                    meant,
                    log);
        }
        if (all.size() > 1) {
            all.forEach(each ->
                    log.line(
                            (meant.contains(each) ? "using " : "not using ") + each.describe(log)));
        }
        return meant.getFirst();
    }

    private List<TimelineContents> atEnd() {
        List<TimelineContents> last =
                all.stream().filter(each -> all.stream().noneMatch(each::isFollowedBy)).toList();
        return last.isEmpty() ? all : last;
    }

    /// A timeline that ends before the time may be that of a cluster which has died. So it is a
    /// candidate like one that ran at the same time, and is ruled out only by one that has followed
    /// it.
    private List<TimelineContents> atTime(long millis) {
        List<TimelineContents> begun =
                all.stream()
                        .filter(each ->
                                each.clockRuns().stream()
                                        .anyMatch(run -> run.fromMillis() <= millis))
                        .toList();
        List<TimelineContents> holding =
                begun.stream()
                        .filter(each -> !TimeWindow.around(each.clockRuns(), millis).isEmpty())
                        .toList();
        List<TimelineContents> rivals = holding.isEmpty() ? begun : holding;
        return begun.stream()
                .filter(each ->
                        holding.contains(each)
                                || rivals.stream()
                                        .noneMatch(other ->
                                                rulesOut(other, each)
                                                        || (holding.contains(other)
                                                                && each.sawEndOf(other))))
                .toList();
    }

    /// Without a head, the end of a timeline is unknown.
    private static boolean rulesOut(TimelineContents later, TimelineContents earlier) {
        return (earlier.head().isPresent() || earlier.needsKey())
                ? earlier.precedes(later)
                : later.sawEndOf(earlier);
    }

    private List<TimelineContents> atRevision(long revision, RevisionBound bound)
            throws IOException {
        List<TimelineContents> begun =
                all.stream()
                        .filter(each -> each.bases().getFirst().revision() <= revision)
                        .toList();
        List<TimelineContents> reaching = new ArrayList<>(begun);
        for (TimelineContents each : begun) {
            if (reaching.size() > 1
                    && (isOfFormerKeys(each, begun) || bound.endsBefore(each, revision))) {
                reaching.remove(each);
            }
        }
        return reaching;
    }

    /// Whether the given keys are not those of a timeline, but of one that has followed it.
    static boolean isOfFormerKeys(TimelineContents timeline, List<TimelineContents> all) {
        return timeline.needsKey()
                && !timeline.bases().isEmpty()
                && all.stream()
                        .anyMatch(other -> other.head().isPresent() && timeline.precedes(other));
    }

    static IOException refusal(String reason, List<TimelineContents> timelines, RestoreLog log) {
        return new IOException(
                reason
                        + timelines.stream()
                                .map(each -> "\n  " + each.describe(log))
                                .collect(Collectors.joining()));
    }
}
