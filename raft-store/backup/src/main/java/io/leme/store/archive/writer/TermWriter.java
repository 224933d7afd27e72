package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.HeadAnnex;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which timeline the leader of one term writes, and writes it.
///
/// The state names the timeline, and a bucket is the cluster's archive only if it holds that one.
/// Only the leader that has chosen a name writes the first base under it, so no timeline is begun
/// twice. Used by one thread.
final class TermWriter {
    private static final Logger LOG = LoggerFactory.getLogger(TermWriter.class);

    /// How long to wait for a timeline that is missing from the bucket, before a new one begins.
    private static final long PATIENCE_MILLIS = 30_000;

    /// How much longer the log keeps the entries that the missing timeline lacks.
    private static final Duration RETURN = Duration.ofHours(1);

    private final ArchiveAccess archive;
    private final ArchiveSource source;
    private final RandomGenerator random;
    private final long term;

    /// The timelines that were written in this term, and those that have vanished in it.
    private final Set<Timeline> written = new HashSet<>();

    private final Set<Timeline> vanished = new HashSet<>();

    private @Nullable TimelineWriter writer;

    /// A timeline that must not be continued, also if beginning the next one fails at first.
    private @Nullable Timeline abandoned;

    private OptionalLong missingSinceMillis = OptionalLong.empty();

    TermWriter(ArchiveAccess archive, RandomGenerator random, long term) {
        this.archive = archive;
        this.source = archive.source();
        this.random = random;
        this.term = term;
    }

    long term() {
        return term;
    }

    /// @param last whether the member stops
    void archive(boolean last) throws IOException {
        Optional<Timeline> named = source.timeline();
        if (named.isEmpty()) {
            finish();
            if (!source.isComplete()) {
                archive.progress().caughtUp(archive.uptimeMillis());
                return;
            }
        }
        try {
            TimelineWriter current = writer;
            if (current == null || !named.equals(Optional.of(current.name().timeline()))) {
                current = open(named);
                writer = current;
                missingSinceMillis = OptionalLong.empty();
            }
            written.add(current.name().timeline());
            current.archive(last);
        } catch (ForeignTimelineException foreign) {
            abandon(source.timeline().orElseThrow(), String.valueOf(foreign.getMessage()));
        } catch (ChangedArchiveException changed) {
            writer = null;
            archive.progress().restorable(false);
            throw changed;
        }
    }

    /// Writes the rest of the timeline that a standby has left for a new snapshot. That precedes
    /// the next timeline, which records the last head of this one.
    private void finish() throws IOException {
        Optional<Timeline> left = archive.progress().unfinished();
        if (left.isEmpty()) {
            return;
        }
        var name = new HeadName(left.get(), term);
        try {
            if (writer == null) {
                writer =
                        Takeover.find(archive, name, written.contains(left.get()))
                                .map(found -> TimelineWriter.continuing(archive, name, found))
                                .orElse(null);
            }
            if (writer != null) {
                writer.finish();
            }
        } catch (ForeignTimelineException | ChangedArchiveException unusable) {
            abandon(left.get(), String.valueOf(unusable.getMessage()));
        }
        archive.progress().finished();
        writer = null;
        // They hold another history, so the leader must never return to them.
        written.clear();
        vanished.clear();
    }

    /// As [TimelineWriter#drain].
    void drain() throws IOException {
        if (writer != null) {
            writer.drain();
        }
    }

    private TimelineWriter open(Optional<Timeline> named) throws IOException {
        requireKeyIfEncrypted();
        if (named.isEmpty() || named.get().equals(abandoned)) {
            return begin(named);
        }
        Timeline timeline = named.get();
        var name = new HeadName(timeline, term);
        Optional<Takeover.Found> found = Takeover.find(archive, name, written.contains(timeline));
        if (found.isPresent()) {
            return TimelineWriter.continuing(archive, name, found.get());
        }
        archive.progress().restorable(false);
        for (Timeline earlier : archive.catalog().timelines()) {
            boolean isOwn = vanished.contains(earlier) || written.contains(earlier);
            if (isOwn && !archive.catalog().heads(earlier).isEmpty()) {
                rename(named, earlier);
                vanished.remove(earlier);
                abandoned = null;
                archive.progress().holdLog(Duration.ZERO);
                return open(Optional.of(earlier));
            }
        }
        awaitReturn(timeline);
        vanished.add(timeline);
        archive.progress().holdLog(RETURN);
        abandon(timeline, "it is not in " + archive.bucket());
        return begin(named);
    }

    /// A process that has never seen the timeline does not wait, because it may have got a new URL.
    private void awaitReturn(Timeline timeline) throws IOException {
        long since = missingSinceMillis.orElse(archive.uptimeMillis());
        missingSinceMillis = OptionalLong.of(since);
        if (archive.progress().hasSeen(timeline)
                && archive.uptimeMillis() - since < PATIENCE_MILLIS) {
            throw new IOException("%s no longer holds %s".formatted(archive.bucket(), timeline));
        }
    }

    private void abandon(Timeline timeline, String why) {
        writer = null;
        abandoned = timeline;
        archive.progress().gap();
        LOG.warn("archive: {} is left as it is, and a new timeline follows: {}", timeline, why);
    }

    private TimelineWriter begin(Optional<Timeline> previous) throws IOException {
        Map<Timeline, Long> others = new HashMap<>();
        for (Timeline other : archive.catalog().timelines()) {
            others.put(other, archive.pieces().fingerprint(other));
        }
        previous.filter(vanished::contains).ifPresent(gone -> others.put(gone, HeadAnnex.VANISHED));
        var next =
                Timeline.beginningAt(Instant.ofEpochMilli(archive.nowMillis()), random.nextInt());
        // Kept before the proposal, which may take effect although it fails.
        var begun = TimelineWriter.beginning(archive, new HeadName(next, term), others);
        writer = begun;
        rename(previous, next);
        LOG.info("archive: beginning the timeline {}", next);
        return begun;
    }

    private void rename(Optional<Timeline> previous, Timeline next) throws IOException {
        source.beginTimeline(previous, next);
        if (!source.timeline().equals(Optional.of(next))) {
            throw new IOException("another leader has begun a timeline");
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
}
