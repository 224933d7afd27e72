package io.leme.store.archive.writer;

import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Continues one timeline for one term of a leader. After a failure, [#archive] is called again and
/// goes on where it stopped. Used by one thread.
final class TimelineWriter {
    private static final Logger LOG = LoggerFactory.getLogger(TimelineWriter.class);
    private static final long HEAD_MILLIS = 5000;
    private static final long HOUSEKEEPING_MILLIS = 60_000;
    private static final long FIRST_BASE_RETRY_MILLIS = 1000;
    private static final long LAST_BASE_RETRY_MILLIS = 60_000;

    private final ArchiveAccess archive;
    private final ArchiveSource source;
    private final HeadName name;
    private final KeptBases kept = new KeptBases();

    /// The last entry that is archived; none before the first base.
    private LogPosition end = LogPosition.NONE;

    private long completeMillis;

    /// The last head of this term.
    private @Nullable Head written;

    /// Whether a head must precede the next segment: the first of this term, or one that names a
    /// new base after a gap. So a segment without its head shows that the head was lost.
    private boolean needsHead = true;

    private long housekeepingMillis;
    private @Nullable CompletableFuture<List<BaseName>> housekeeping;

    private long baseFailedMillis;
    private long baseRetryMillis;

    /// @throws ForeignTimelineException when this leader must not continue the timeline
    TimelineWriter(ArchiveAccess archive, HeadName name) throws IOException {
        this.archive = archive;
        this.source = archive.source();
        this.name = name;
        Optional<Head> found = Takeover.find(archive, name);
        if (found.isPresent()) {
            Head head = found.get();
            head.bases().forEach(kept::add);
            head.gaps().forEach(kept::add);
            completeMillis = head.completeMillis();
            advanceTo(head.end());
            LOG.info("archive: continuing {} after entry {}", name.timeline(), end.index());
        }
    }

    HeadName name() {
        return name;
    }

    /// Archives all that is applied.
    ///
    /// @param last whether the member stops
    /// @throws ForeignTimelineException when another cluster has taken the timeline over
    void archive(boolean last) throws IOException {
        if (end.equals(LogPosition.NONE)) {
            restartFromBase();
        }
        boolean basesChanged = collectHousekeeping();
        long now = archive.nowMillis();
        boolean headDue = last || basesChanged || isHeadDue(now);
        // Before the confirmation, which takes seconds to fail when the quorum is lost.
        writeApplied();
        archive.progress().caughtUp(now);
        if (headDue && source.confirmLeadership(name.term())) {
            writeApplied();
            requireNoLaterWriter();
            completeMillis = now;
            Head head = writeHead();
            if (!last) {
                startHousekeeping(head, now);
            }
        }
    }

    /// Writes the last entries of a member that no longer leads, and nothing else. If the quorum is
    /// lost for good, no successor will.
    void drain() throws IOException {
        long applied = source.appliedIndex();
        boolean goesOn = !needsHead;
        while (goesOn && end.index() < applied) {
            goesOn = writeSegment(applied);
        }
    }

    private void writeApplied() throws IOException {
        long applied = source.appliedIndex();
        while (needsHead || end.index() < applied) {
            if (needsHead) {
                writeHead();
                needsHead = false;
            } else if (!writeSegment(applied)) {
                restartFromBase();
            }
        }
    }

    /// Also as soon as writes pause, so that the head names the last segment.
    private boolean isHeadDue(long now) {
        return written == null
                || Math.abs(now - written.completeMillis()) >= HEAD_MILLIS
                || (source.appliedIndex() == end.index() && !written.end().equals(end));
    }

    /// Returns false if the log no longer has the next entry.
    private boolean writeSegment(long applied) throws IOException {
        List<CommittedEntry> entries =
                source.log().read(end.index() + 1, applied, archive.policy().segmentBytes());
        if (entries.isEmpty()) {
            return false;
        }
        var segment = new LogSegment(end, entries);
        archive.progress()
                .wrote(archive.pieces().writeSegment(name.timeline(), name.term(), segment));
        advanceTo(segment.end());
        return true;
    }

    /// No segment is written meanwhile, because none would be of use without the base.
    private void restartFromBase() throws IOException {
        BaseWriter.Written base = writeBaseWithBackoff();
        kept.add(base.name());
        if (!end.equals(LogPosition.NONE)) {
            var gap =
                    new Head.Gap(
                            end.index() + 1,
                            base.name().index(),
                            completeMillis,
                            base.name().timeMillis());
            kept.add(gap);
            archive.progress().gap();
            LOG.warn(
                    "archive: a gap in {}: the log no longer has entry {}, so the"
                            + " moments from {} to {} cannot be restored",
                    name.timeline(),
                    gap.first(),
                    Instant.ofEpochMilli(gap.fromMillis()),
                    Instant.ofEpochMilli(gap.toMillis()));
        }
        advanceTo(base.position());
        needsHead = true;
    }

    /// Each attempt flushes the state, which must not happen every second of an outage.
    private BaseWriter.Written writeBaseWithBackoff() throws IOException {
        if (Math.abs(archive.nowMillis() - baseFailedMillis) < baseRetryMillis) {
            throw new IOException("a base is needed, and the last attempt to write it has failed");
        }
        try {
            BaseWriter.Written base =
                    new BaseWriter(archive, name.timeline()).write(kept.bases(), false);
            baseRetryMillis = 0;
            return base;
        } catch (IOException | RuntimeException failure) {
            baseFailedMillis = archive.nowMillis();
            baseRetryMillis =
                    Math.clamp(
                            2 * baseRetryMillis, FIRST_BASE_RETRY_MILLIS, LAST_BASE_RETRY_MILLIS);
            throw failure;
        }
    }

    private void advanceTo(LogPosition position) {
        end = position;
        archive.progress().archived(position.index());
    }

    /// A head of a later term is that of a successor, unless this member still leads.
    private void requireNoLaterWriter() throws IOException {
        List<HeadName> heads = archive.catalog().heads(name.timeline());
        if (!heads.isEmpty()
                && heads.getLast().term() > name.term()
                && source.confirmLeadership(name.term())) {
            throw new ForeignTimelineException(
                    "a copy of this cluster has written " + heads.getLast());
        }
    }

    private Head writeHead() throws IOException {
        var head =
                new Head(name, source.clusterId(), end, completeMillis, kept.bases(), kept.gaps());
        archive.progress().wrote(archive.pieces().writeHead(head));
        archive.progress().saw(head);
        written = head;
        return head;
    }

    private void startHousekeeping(Head head, long now) {
        long period = Math.min(HOUSEKEEPING_MILLIS, archive.policy().baseInterval().toMillis());
        if (housekeeping == null && Math.abs(now - housekeepingMillis) >= period) {
            var work = new Housekeeping(archive, head, housekeepingMillis == 0);
            housekeepingMillis = now;
            housekeeping = CompletableFuture.supplyAsync(work::run, archive.background());
        }
    }

    /// Returns whether the head has to name other bases now.
    private boolean collectHousekeeping() {
        CompletableFuture<List<BaseName>> done = housekeeping;
        if (done == null || !done.isDone()) {
            return false;
        }
        housekeeping = null;
        Duration retention = archive.policy().retention();
        long since =
                retention.isZero() ? Long.MIN_VALUE : archive.nowMillis() - retention.toMillis();
        List<BaseName> before = kept.bases();
        kept.update(done.join(), since, end.index());
        return !kept.bases().equals(before);
    }
}
