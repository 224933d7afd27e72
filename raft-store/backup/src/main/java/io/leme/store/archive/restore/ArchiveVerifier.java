package io.leme.store.archive.restore;

import io.leme.store.archive.format.Timeline;
import io.leme.store.storage.BackendFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads every piece of an archive, replays each base to the next, and compares the states.
public final class ArchiveVerifier {
    private final ArchiveReader archive;
    private final BackendFactory backends;
    private final RestoreLog log;

    /// The result for one timeline.
    ///
    /// @param comparedBases how many bases have the state that the entries before them give
    /// @param restorable the spans of moments that can be restored, in words
    /// @param notes what limits a restore, although no piece is bad
    /// @param problems one for each piece that is damaged or missing
    public record TimelineReport(
            Timeline timeline,
            int bases,
            long segments,
            int comparedBases,
            List<String> restorable,
            List<String> notes,
            List<String> problems) {}

    public ArchiveVerifier(ArchiveReader archive, BackendFactory backends, RestoreLog log) {
        this.archive = archive;
        this.backends = backends;
        this.log = log;
    }

    /// @param scratch a directory with room for two states
    /// @throws IOException when the bucket fails, or holds no archive
    public List<TimelineReport> verify(Path scratch) throws IOException {
        List<TimelineReport> reports = new ArrayList<>();
        List<TimelineContents> all = new ArrayList<>();
        for (Timeline timeline : archive.timelines()) {
            all.add(archive.contents(timeline));
        }
        for (TimelineContents contents : all) {
            Timeline timeline = contents.timeline();
            if (TimelineChoice.isOfFormerKeys(contents, all)) {
                String note =
                        "not checked; it needs --timeline and its own keys, as "
                                + contents.headProblem().orElseThrow();
                reports.add(
                        new TimelineReport(
                                timeline,
                                contents.bases().size(),
                                0,
                                0,
                                List.of(),
                                List.of(note),
                                List.of()));
                continue;
            }
            try (var verifier =
                    new TimelineVerifier(
                            archive, archive.contents(timeline), scratch, backends, log)) {
                reports.add(verifier.run());
            }
        }
        return reports;
    }
}
