package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The archiving step that a member runs once a second. The leader writes it. A follower reads how
/// far it is, to keep the rest of the log for the time when it leads. Used by one thread.
final class ArchiveRounds {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveRounds.class);
    private static final long FOLLOW_MILLIS = 10_000;

    /// A cluster whose members all know format 3 has it within this time of its election.
    private static final long FORMAT_GRACE_MILLIS = 5000;

    private static final long REMIND_MILLIS = 60_000;

    private final ArchiveAccess archive;
    private final ArchiveSource source;
    private final RandomGenerator random;
    private @Nullable TermWriter writer;

    /// The writer, until it has had one attempt after the end of its term.
    private @Nullable TermWriter undrained;

    /// The last timeline of which this follower has found no head.
    private @Nullable Timeline sought;

    private long followDueMillis;
    private long remindMillis;

    ArchiveRounds(ArchiveAccess archive, RandomGenerator random) {
        this.archive = archive;
        this.source = archive.source();
        this.random = random;
    }

    /// Never throws.
    ///
    /// @param last whether the member stops
    void run(boolean last) {
        OptionalLong term = source.leaderTerm();
        boolean finishes = term.isPresent() && archive.progress().unfinished().isPresent();
        if (source.timeline().isEmpty() && !finishes) {
            // The archive will begin with a base.
            source.log().keepAfter(source.appliedIndex());
        }

        if (term.isEmpty()) {
            drain();
            follow(last);
        } else if (source.hasStamps()) {
            archive.progress().attempt("writing", () -> lead(term.getAsLong(), last));
        } else {
            awaitStamps();
        }
    }

    private void lead(long term, boolean last) throws IOException {
        if (writer == null || writer.term() != term) {
            writer = new TermWriter(archive, random, term);
        }
        undrained = writer;
        writer.archive(last);
    }

    private void drain() {
        if (undrained != null) {
            archive.progress().attempt("writing", undrained::drain);
            undrained = null;
        }
    }

    private void follow(boolean last) {
        long now = archive.uptimeMillis();
        archive.progress().caughtUp(now);
        Optional<Timeline> timeline = source.timeline();
        if (!last && timeline.isPresent() && now >= followDueMillis) {
            followDueMillis = now + FOLLOW_MILLIS;
            archive.progress().attempt("reading the head", () -> readHead(timeline.get()));
        }
    }

    private void readHead(Timeline timeline) throws IOException {
        List<HeadName> heads = archive.catalog().heads(timeline);
        if (!heads.isEmpty()) {
            Head head = archive.pieces().readHead(heads.getLast());
            archive.progress().saw(head);
            archive.progress().archived(head.end().index());
        } else if (archive.progress().hasSeen(timeline)) {
            throw new IOException("%s no longer holds %s".formatted(archive.bucket(), timeline));
        } else {
            // `leme status` takes a head that only the leader knows for an archive that isn't
            // shared.
            followDueMillis = 0;
            if (!timeline.equals(sought)) {
                markLeft(timeline);
                sought = timeline;
            }
        }
    }

    /// The leader may write to another place under the same URL. The mark keeps a restore from
    /// taking the end of the cluster's last timeline here for its latest state.
    private void markLeft(Timeline current) throws IOException {
        for (Timeline earlier : archive.catalog().timelines().reversed()) {
            List<HeadName> heads = archive.catalog().heads(earlier);
            if (earlier.equals(current) || heads.isEmpty()) {
                continue;
            }
            try {
                if (archive.pieces().readHead(heads.getLast()).clusterId() == source.clusterId()) {
                    archive.bucket().put(Catalog.leftMark(earlier, source.appliedIndex()), _ -> {});
                    return;
                }
            } catch (BadPieceException ofOtherKeys) {
                LOG.debug("archive: {} is not marked", earlier, ofOtherKeys);
            }
        }
    }

    private void awaitStamps() {
        long now = archive.uptimeMillis();
        if (remindMillis == 0) {
            remindMillis = now + FORMAT_GRACE_MILLIS;
        } else if (now >= remindMillis) {
            remindMillis = now + REMIND_MILLIS;
            LOG.warn(
                    "archive: nothing is archived until the state has format 3, which"
                            + " needs all members to run, with a release that knows it and without"
                            + " a lower --max-storage-format");
        }
    }
}
