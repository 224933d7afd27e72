package io.leme.store.archive.writer;

import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The slow work on a timeline, which runs beside the writing of segments: the [RestoreCheck], the
/// next base, and the deletion of pieces that no moment within the retention needs. Used by one
/// thread at a time.
final class Housekeeping {
    private static final int NAMES_PER_DELETE = 1000;

    private final ArchiveAccess archive;
    private final Timeline timeline;
    private final RestoreCheck check;

    /// In the first run earlier heads stay, which a reader may just have listed.
    private boolean hasRun;

    /// The last base that was shown to supersede all that precedes it.
    private @Nullable BaseName proven;

    private long deletedBefore = -1;

    /// What the next head has to name.
    ///
    /// @param present the bases in the bucket; none if they can't be listed
    /// @param oldest the base before which nothing is needed, if there is one
    record Findings(List<BaseName> present, Optional<BaseName> oldest) {}

    Housekeeping(ArchiveAccess archive, HeadName own) {
        this.archive = archive;
        this.timeline = own.timeline();
        this.check = new RestoreCheck(archive, own);
    }

    /// @param head as it was last written
    Findings run(Head head) {
        List<BaseName> bases = new ArrayList<>();
        archive.progress().attempt("checking or writing a base", () -> renewBase(head, bases));
        archive.progress().attempt("deleting old pieces", () -> expire(head, bases));
        hasRun = true;
        return new Findings(bases, Optional.ofNullable(proven));
    }

    private void renewBase(Head head, List<BaseName> bases) throws IOException {
        bases.addAll(archive.catalog().bases(timeline));
        boolean restorable = check.run(head, bases);
        if (!restorable || isBaseDue(head, bases.getLast())) {
            bases.add(new BaseWriter(archive, timeline).write(restorable).name());
            check.wrote(bases.getLast());
            check.run(head, bases);
        }
    }

    private boolean isBaseDue(Head head, BaseName newest) {
        int place = head.bases().indexOf(newest);
        return place >= 0
                && archive.source().appliedIndex() > newest.index()
                && head.ageMillis(place) >= archive.policy().baseInterval().toMillis();
    }

    private void expire(Head head, List<BaseName> present) throws IOException {
        BaseName first = head.bases().getFirst();
        boolean wasProven = first.equals(proven);
        for (int i = head.bases().size() - 1; i >= 0; i--) {
            BaseName base = head.bases().get(i);
            if (base.equals(proven)
                    || (isBeforeRetention(head, i)
                            && present.contains(base)
                            && check.isSound(base))) {
                proven = base;
                break;
            }
        }
        List<String> names = new ArrayList<>();
        // Without this base, the older pieces may be all that is left of the moments after it.
        boolean supersedes = (wasProven || first.equals(proven)) && present.contains(first);
        if (supersedes && (deletedBefore < first.index() || !present.getFirst().equals(first))) {
            deleteBefore(first, present, names);
        }
        for (HeadName other : archive.catalog().heads(timeline)) {
            if (hasRun && other.term() < head.name().term()) {
                delete(other.toString(), names);
            }
        }
        flush(names);
    }

    /// The monotonic clocks and the cluster's must agree, so that a wrong one deletes nothing.
    private boolean isBeforeRetention(Head head, int place) {
        BaseName base = head.bases().get(place);
        long retention = archive.policy().retention().toMillis();
        return retention > 0
                && base.index() <= head.end().index()
                && head.ageMillis(place) >= retention
                && head.completeMillis() - base.timeMillis() >= retention;
    }

    private void deleteBefore(BaseName oldest, List<BaseName> present, List<String> names)
            throws IOException {
        for (BaseName base : present) {
            if (BaseName.ORDER.compare(base, oldest) < 0) {
                delete(base.toString(), names);
            }
        }
        // The segment that ends with the base stays: it may be the last, which a new leader reads.
        archive.catalog()
                .unorderedSegmentsAfter(
                        timeline,
                        -1,
                        segment -> {
                            if (segment.last() < oldest.index()) {
                                delete(segment.toString(), names);
                            }
                            return true;
                        });
        flush(names);
        deletedBefore = oldest.index();
    }

    private void delete(String name, List<String> pending) throws IOException {
        pending.add(name);
        if (pending.size() == NAMES_PER_DELETE) {
            flush(pending);
        }
    }

    private void flush(List<String> pending) throws IOException {
        if (!pending.isEmpty()) {
            archive.bucket().delete(List.copyOf(pending));
            pending.clear();
        }
    }
}
