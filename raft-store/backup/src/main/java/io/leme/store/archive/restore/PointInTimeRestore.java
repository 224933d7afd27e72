package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.storage.BackendFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The state of one moment, from an archive: the newest sound base that is not later, with the log
/// entries up to that moment. The result does not depend on which base that is.
public final class PointInTimeRestore implements DataDirectoryBuilder.Source {
    private final ArchiveReader archive;
    private final RestorePoint point;
    private final BackendFactory backends;
    private final RestoreLog log;

    public PointInTimeRestore(
            ArchiveReader archive, RestorePoint point, BackendFactory backends, RestoreLog log) {
        this.archive = archive;
        this.point = point;
        this.backends = backends;
        this.log = log;
    }

    /// @throws IOException also when the archive does not hold the moment. The message then says
    ///   what it holds.
    @Override
    public void fill(Path directory) throws IOException {
        TimelineContents timeline =
                TimelineChoice.of(
                        archive,
                        point,
                        (each, revision) -> endsBefore(each, revision, directory),
                        log);
        timeline.headProblem()
                .ifPresent(problem -> log.warn(problem + "; the end of the archive is unknown"));

        switch (point) {
            case RestorePoint.End _ -> {
                if (archive.isOutdated(timeline)) {
                    throw TimelineChoice.refusal(
                            "the cluster has gone on in a timeline that is not here; look for it at"
                                    + " the --archive-url of the other members. To restore the"
                                    + " older state, name it with --timeline",
                            List.of(timeline),
                            log);
                }
                replay(timeline, timeline.bases(), Optional.empty(), directory);
            }
            case RestorePoint.AtTime(long millis) -> {
                TimeWindow window = TimeWindow.find(archive, timeline, millis, log);
                List<BaseName> bases =
                        timeline.bases().stream()
                                .filter(base -> window.isFrom(base, millis))
                                .toList();
                replay(timeline, bases, Optional.of(window), directory);
            }
            case RestorePoint.AtRevision(long revision) ->
                    toRevision(timeline, revision, directory);
        }
    }

    private void replay(
            TimelineContents timeline,
            List<BaseName> bases,
            Optional<TimeWindow> window,
            Path directory)
            throws IOException {
        if (bases.isEmpty()) {
            throw TimelineChoice.refusal(
                    log.point(point) + " is before the archive", List.of(timeline), log);
        }
        try (ReplayedState state = newestOf(bases, directory)) {
            Optional<IOException> refusal =
                    new Replay(timeline, state, point, window, log).run(archive);
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            deliver(state, directory);
        }
    }

    /// Users, leases and alarms change without a new revision. So a base that has the revision may
    /// be of a later moment, and is used only if no earlier one leads there.
    private void toRevision(TimelineContents timeline, long revision, Path directory)
            throws IOException {
        List<BaseName> earlier =
                timeline.bases().stream().filter(base -> base.revision() < revision).toList();
        Optional<BaseName> same =
                timeline.bases().stream().filter(base -> base.revision() == revision).findFirst();
        if (same.isEmpty()) {
            replay(timeline, earlier, Optional.empty(), directory);
            return;
        }
        boolean isFirstArchived =
                earlier.isEmpty() && timeline.head().isPresent() && timeline.hasBeginning();
        if (!earlier.isEmpty()) {
            try (ReplayedState state = newestOf(earlier, directory)) {
                if (new Replay(timeline, state, point, Optional.empty(), log)
                        .run(archive)
                        .isEmpty()) {
                    deliver(state, directory);
                    return;
                }
                isFirstArchived =
                        timeline.gapAfter(state.applied().index())
                                .filter(gap -> gap.last() == same.get().index())
                                .isPresent();
            } catch (BadPieceException bad) {
                log.warn(String.valueOf(bad.getMessage()));
            }
        }
        try (ReplayedState state = newestOf(List.of(same.get()), directory)) {
            if (!isFirstArchived && !endsWithItsRevision(state, timeline)) {
                throw TimelineChoice.refusal(
                        ("the archive no longer has the moment of revision %d;"
                                        + " --at %s gives that revision"
                                        + " with later users, leases and alarms")
                                .formatted(revision, log.time(same.get().timeMillis())),
                        List.of(timeline),
                        log);
            }
            deliver(state, directory);
        }
    }

    /// Any later entry has moved the time of the state, unless the clock has gone back.
    private static boolean endsWithItsRevision(ReplayedState state, TimelineContents timeline) {
        List<ClockRun> runs = timeline.clockRuns();
        return state.revisionMillis() == state.position().timeMillis()
                && IntStream.range(1, runs.size())
                        .noneMatch(i -> runs.get(i).goesBackFrom(runs.get(i - 1)));
    }

    /// Whether the timeline ends before `revision`; false if that cannot be determined.
    private boolean endsBefore(TimelineContents timeline, long revision, Path directory)
            throws IOException {
        if (timeline.bases().getLast().revision() >= revision) {
            return false;
        }
        try (ReplayedState state = newestOf(timeline.bases(), directory)) {
            return new Replay(timeline, state, new RestorePoint.End(), Optional.empty(), log)
                            .run(archive)
                            .isEmpty()
                    && state.position().revision() < revision;
        } catch (BadPieceException bad) {
            return false;
        }
    }

    private void deliver(ReplayedState state, Path directory) throws IOException {
        state.dropIncompleteRevision();
        log.line("reached " + log.moment(state.position().revision(), state.revisionMillis()));
        state.copyTo(directory);
    }

    private ReplayedState newestOf(List<BaseName> oldestFirst, Path directory) throws IOException {
        List<BaseName> bases = oldestFirst.reversed();
        for (int i = 0; ; i++) {
            log.line("reading " + bases.get(i));
            try {
                return ReplayedState.unpack(archive.pieces(log), bases.get(i), directory, backends);
            } catch (BadPieceException bad) {
                if (i == bases.size() - 1) {
                    throw bad;
                }
                log.warn(String.valueOf(bad.getMessage()));
            }
        }
    }
}
