package io.leme.store.archive.restore;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.storage.BackendFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The state of one moment, from an archive: the newest sound base that is not later, with the log
/// entries up to that moment.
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
        TimelineContents timeline = TimelineChoice.of(archive, point, log);
        timeline.headProblem()
                .ifPresent(problem ->
                        log.line("warning: " + problem + "; the end of the archive is unknown"));

        try (ReplayedState state = newestBase(timeline, directory)) {
            new Replay(timeline, state, point, log).run(archive);
            log.line("reached " + log.moment(state.position().revision(), state.revisionMillis()));
            state.copyTo(directory);
        }
    }

    private ReplayedState newestBase(TimelineContents timeline, Path directory) throws IOException {
        List<BaseName> bases = timeline.bases().reversed().stream().filter(point::isFrom).toList();
        for (int i = 0; ; i++) {
            log.line("reading " + bases.get(i));
            try {
                return ReplayedState.unpack(archive.pieces(), bases.get(i), directory, backends);
            } catch (BadPieceException bad) {
                if (i == bases.size() - 1) {
                    throw bad;
                }
                log.line("warning: " + bad.getMessage());
            }
        }
    }
}
