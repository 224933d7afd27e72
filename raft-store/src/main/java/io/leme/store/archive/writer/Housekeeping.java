package io.leme.store.archive.writer;

import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The slow work on a timeline, which runs beside the writing of segments: the next base, and the
/// deletion of pieces that no moment within the retention needs.
final class Housekeeping {
    private static final int NAMES_PER_DELETE = 1000;

    private final ArchiveAccess archive;
    private final Head head;
    private final Timeline timeline;
    private final boolean firstOfTerm;

    /// @param head as it was last written
    /// @param firstOfTerm whether earlier heads stay, which a reader may just have listed
    Housekeeping(ArchiveAccess archive, Head head, boolean firstOfTerm) {
        this.firstOfTerm = firstOfTerm;
        this.archive = archive;
        this.head = head;
        this.timeline = head.name().timeline();
    }

    /// Returns the bases that the timeline has now; none if they can't be listed.
    List<BaseName> run() {
        List<BaseName> bases = new ArrayList<>();
        archive.progress()
                .attempt(
                        "writing a base",
                        () -> {
                            bases.addAll(archive.catalog().bases(timeline));
                            if (isBaseDue(bases)) {
                                bases.add(
                                        new BaseWriter(archive, timeline)
                                                .write(head.bases(), true)
                                                .name());
                            }
                        });
        archive.progress()
                .attempt("deleting old pieces", () -> deleteBefore(head.bases().getFirst(), bases));
        return bases;
    }

    private boolean isBaseDue(List<BaseName> present) {
        BaseName needed = head.bases().getLast();
        if (present.isEmpty() || present.getLast().index() < needed.index()) {
            // Somebody has deleted it, and without it later moments could not be restored.
            return true;
        }
        BaseName newest = present.getLast();
        return archive.source().appliedIndex() > newest.index()
                && archive.nowMillis() - newest.timeMillis()
                        >= archive.policy().baseInterval().toMillis();
    }

    private void deleteBefore(BaseName oldest, List<BaseName> present) throws IOException {
        // Without this base, the older pieces may be all that is left of the moments after it.
        if (!present.contains(oldest)) {
            return;
        }
        List<String> names = new ArrayList<>();
        for (BaseName base : present) {
            if (base.index() < oldest.index()) {
                delete(base.toString(), names);
            }
        }
        // The segment that ends with the base stays: it may be the last, which a new leader reads.
        archive.catalog()
                .segmentsAfter(
                        timeline,
                        -1,
                        segment -> {
                            if (segment.last() >= oldest.index()) {
                                return false;
                            }
                            delete(segment.toString(), names);
                            return true;
                        });
        for (HeadName other : archive.catalog().heads(timeline)) {
            if (!firstOfTerm && other.term() < head.name().term()) {
                delete(other.toString(), names);
            }
        }
        if (!names.isEmpty()) {
            archive.bucket().delete(names);
        }
    }

    private void delete(String name, List<String> pending) throws IOException {
        pending.add(name);
        if (pending.size() == NAMES_PER_DELETE) {
            archive.bucket().delete(List.copyOf(pending));
            pending.clear();
        }
    }
}
