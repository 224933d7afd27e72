package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a member does for the archive once a second. The leader writes it. A follower reads how far
/// it is, to keep the rest of the log for the time when it leads. Used by one thread.
final class ArchiveRounds {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveRounds.class);
    private static final long FOLLOW_MILLIS = 10_000;

    /// A cluster whose members all know format 3 has it within this time of its election.
    private static final long FORMAT_GRACE_MILLIS = 5000;

    private static final long REMIND_MILLIS = 60_000;

    private final ArchiveAccess archive;
    private final ArchiveSource source;
    private final RandomGenerator random;
    private @Nullable TimelineWriter writer;

    /// The writer, until it has had one attempt after the end of its term.
    private @Nullable TimelineWriter undrained;

    /// A timeline that must not be continued, also if beginning the next one fails at first.
    private @Nullable Timeline abandoned;

    private long followedMillis;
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
        if (source.timeline().isEmpty()) {
            // The archive will begin with a base.
            source.log().keepAfter(source.appliedIndex());
        }
        OptionalLong term = source.leaderTerm();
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
        if (writer == null || writer.name().term() != term) {
            undrained = null;
            requireKeyIfEncrypted();
        }
        var name = new HeadName(timeline(), term);
        try {
            if (writer == null || !writer.name().equals(name)) {
                writer = new TimelineWriter(archive, name);
            }
            undrained = writer;
            writer.archive(last);
        } catch (ForeignTimelineException foreign) {
            undrained = null;
            abandoned = name.timeline();
            archive.progress().gap();
            LOG.warn(
                    "archive: {} is left as it is, and a new timeline follows: {}",
                    abandoned,
                    foreign.getMessage());
        }
    }

    /// A flag that was forgotten on one member must not put the whole state into the bucket
    /// unencrypted.
    private void requireKeyIfEncrypted() throws IOException {
        if (!archive.cipher().keyId().isEmpty()) {
            return;
        }
        for (Timeline timeline : archive.catalog().timelines()) {
            for (HeadName head : archive.catalog().heads(timeline)) {
                try {
                    archive.pieces().readHead(head);
                } catch (BadPieceException bad) {
                    if (bad.needsKey()) {
                        throw new IOException(
                                head + " is encrypted, and this member has no --archive-key-file");
                    }
                }
            }
        }
    }

    private Timeline timeline() throws IOException {
        Optional<Timeline> named = source.timeline();
        if (named.isPresent() && !named.get().equals(abandoned)) {
            return named.get();
        }
        var next =
                Timeline.beginningAt(Instant.ofEpochMilli(archive.nowMillis()), random.nextInt());
        source.beginTimeline(named, next);
        if (!source.timeline().equals(Optional.of(next))) {
            throw new IOException("another leader has begun a timeline");
        }
        LOG.info("archive: beginning the timeline {}", next);
        return next;
    }

    private void drain() {
        if (undrained != null) {
            archive.progress().attempt("writing", undrained::drain);
            undrained = null;
        }
    }

    private void follow(boolean last) {
        long now = archive.nowMillis();
        archive.progress().caughtUp(now);
        Optional<Timeline> timeline = source.timeline();
        if (!last && timeline.isPresent() && Math.abs(now - followedMillis) >= FOLLOW_MILLIS) {
            followedMillis = now;
            archive.progress().attempt("reading the head", () -> readHead(timeline.get()));
        }
    }

    private void readHead(Timeline timeline) throws IOException {
        List<HeadName> heads = archive.catalog().heads(timeline);
        if (!heads.isEmpty()) {
            Head head = archive.pieces().readHead(heads.getLast());
            archive.progress().saw(head);
            archive.progress().archived(head.end().index());
        }
    }

    private void awaitStamps() {
        long now = archive.nowMillis();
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
