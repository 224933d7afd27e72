package io.leme.store.archive.writer;

import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.ClockRun;
import io.leme.store.archive.format.ClockRuns;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadAnnex;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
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
    private final KeptBases kept;
    private final ClockRuns clockRuns;
    private final Map<Timeline, Long> others;
    private final Housekeeping chores;

    /// The last entry that is archived; none before the first base.
    private LogPosition end = LogPosition.NONE;

    private long completeMillis;

    /// The time of the entry after `end`, once that is known to discard the keys of a standby.
    private OptionalLong discardedMillis = OptionalLong.empty();

    /// The last head of this term.
    private @Nullable Head written;

    private long writtenFingerprint;
    private long headDueMillis;

    /// The cluster's time minus the uptime, at the last reading.
    private long clockOffsetMillis;

    /// Whether a head must precede the next segment: the first of this term, or one that names a
    /// new base after a gap. So a segment without its head shows that the head was lost.
    private boolean needsHead = true;

    private long housekeepingDueMillis;
    private @Nullable CompletableFuture<Housekeeping.Findings> housekeeping;

    private long baseFailedMillis;
    private long baseRetryMillis;

    private TimelineWriter(
            ArchiveAccess archive, HeadName name, List<ClockRun> runs, Map<Timeline, Long> others) {
        this.archive = archive;
        this.source = archive.source();
        this.name = name;
        this.others = others;
        this.kept = new KeptBases(archive::uptimeMillis);
        this.clockRuns = new ClockRuns(runs, this::hasClockJumped);
        this.chores = new Housekeeping(archive, name);
        this.clockOffsetMillis = archive.nowMillis() - archive.uptimeMillis();
    }

    /// @param others as in [HeadAnnex]
    static TimelineWriter beginning(
            ArchiveAccess archive, HeadName name, Map<Timeline, Long> others) {
        return new TimelineWriter(archive, name, List.of(), others);
    }

    static TimelineWriter continuing(ArchiveAccess archive, HeadName name, Takeover.Found found) {
        var writer =
                new TimelineWriter(archive, name, found.clockRuns(), found.head().annex().others());
        writer.kept.addAll(found.head());
        writer.completeMillis = found.head().completeMillis();
        writer.advanceTo(found.end());
        LOG.info("archive: continuing {} after entry {}", name.timeline(), found.end().index());
        return writer;
    }

    HeadName name() {
        return name;
    }

    /// Archives all that is applied.
    ///
    /// @param last whether the member stops
    /// @throws ForeignTimelineException when another cluster has taken the timeline over
    /// @throws ChangedArchiveException after which this writer must not be used
    void archive(boolean last) throws IOException {
        if (end.equals(LogPosition.NONE)) {
            restartFromBase();
        }
        boolean basesChanged = collectHousekeeping();
        long now = archive.nowMillis();
        long uptime = archive.uptimeMillis();
        long applied = source.appliedIndex();
        boolean headDue = last || basesChanged || isHeadDue(uptime) || hasClockJumped();
        if (headDue || needsHead || end.index() < applied) {
            requireSameArchive();
        }
        // Before the confirmation, which takes seconds to fail when the quorum is lost.
        if (writeUpTo(applied) && end.index() == applied) {
            clockRuns.addReading(applied, now);
            clockOffsetMillis = now - uptime;
        }
        archive.progress().clockJumped(clockRuns.takeJumps());
        archive.progress().caughtUp(uptime);
        if (headDue && source.confirmLeadership(name.term())) {
            writeUpTo(source.appliedIndex());
            if (hasLeft()) {
                return;
            }
            requireNoLaterWriter();
            completeMillis = now;
            Head head = writeHead();
            headDueMillis = uptime + HEAD_MILLIS;
            if (!last) {
                startHousekeeping(head, uptime);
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

    /// Writes the entries up to a standby's new snapshot, and a last head.
    void finish() throws IOException {
        if (end.equals(LogPosition.NONE)) {
            return;
        }
        // This also waits until the entry that discards the keys is applied.
        if (!source.confirmLeadership(name.term())) {
            throw new IOException("the leadership was not confirmed");
        }
        requireSameArchive();
        writeUpTo(source.appliedIndex());
        if (discardedMillis.isPresent()) {
            completeMillis = discardedMillis.getAsLong();
            clockRuns.addReading(end.index(), completeMillis);
        } else {
            LOG.warn(
                    "archive: the log no longer has entry {}, so {} may lack its last moments",
                    end.index() + 1,
                    name.timeline());
        }
        writeHead();
        LOG.info("archive: {} ends, because a new snapshot replaces the copy", name.timeline());
    }

    private boolean hasLeft() {
        return !source.timeline().equals(Optional.of(name.timeline()));
    }

    /// Returns false if there was a gap, or the timeline ends earlier.
    private boolean writeUpTo(long applied) throws IOException {
        boolean whole = true;
        while (needsHead || end.index() < applied) {
            if (needsHead) {
                writeHead();
                needsHead = false;
            } else if (!writeSegment(applied)) {
                if (hasLeft()) {
                    return false;
                }
                restartFromBase();
                whole = false;
            }
        }
        return whole;
    }

    private boolean hasClockJumped() {
        return Math.abs(archive.nowMillis() - archive.uptimeMillis() - clockOffsetMillis)
                > ClockRun.TOLERANCE_MILLIS;
    }

    /// Only the archive that this leader has written to has its last head, byte for byte.
    private void requireSameArchive() throws IOException {
        if (written == null || archive.pieces().fingerprint(name) == writtenFingerprint) {
            return;
        }
        try {
            archive.pieces().readHead(name);
        } catch (BadPieceException bad) {
            if (archive.catalog().bases(name.timeline()).containsAll(kept.bases())) {
                // The bases show that it is the same archive, and the next check finds what else it
                // lacks.
                writeHead();
                housekeepingDueMillis = 0;
                throw bad;
            }
        }
        throw new ChangedArchiveException(name + " is missing, or is not the one that was written");
    }

    /// Also as soon as writes pause, so that the head names the last segment.
    private boolean isHeadDue(long uptime) {
        return written == null
                || uptime >= headDueMillis
                || (source.appliedIndex() == end.index() && !written.end().equals(end));
    }

    /// Returns false if the log no longer has the next entry, or the timeline ends before it.
    private boolean writeSegment(long applied) throws IOException {
        List<CommittedEntry> entries =
                source.log().read(end.index() + 1, applied, archive.policy().segmentBytes());
        if (hasLeft()) {
            entries = beforeSnapshot(entries);
        }
        if (entries.isEmpty()) {
            return false;
        }
        var segment = new LogSegment(end, entries);
        archive.progress()
                .wrote(archive.pieces().writeSegment(name.timeline(), name.term(), segment));
        // The log must keep the entries if they have gone to another place.
        requireSameArchive();
        entries.forEach(
                entry -> clockRuns.addEntry(entry.position().index(), source.millisOf(entry)));
        advanceTo(segment.end());
        return true;
    }

    private List<CommittedEntry> beforeSnapshot(List<CommittedEntry> entries) {
        if (!entries.isEmpty() && source.discardsKeys(entries.getFirst())) {
            discardedMillis =
                    OptionalLong.of(source.millisOf(entries.getFirst()).orElse(completeMillis));
        }
        return entries.stream().takeWhile(entry -> !source.discardsKeys(entry)).toList();
    }

    /// No segment is written meanwhile, because none would be of use without the base.
    private void restartFromBase() throws IOException {
        BaseWriter.Written base = writeBaseWithBackoff();
        kept.add(base.name());
        clockRuns.addReading(base.name().index(), base.takenMillis());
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
        if (archive.uptimeMillis() - baseFailedMillis < baseRetryMillis) {
            throw new IOException("a base is needed, and the last attempt to write it has failed");
        }
        try {
            BaseWriter.Written base = new BaseWriter(archive, name.timeline()).write(false);
            baseRetryMillis = 0;
            return base;
        } catch (IOException | RuntimeException failure) {
            baseFailedMillis = archive.uptimeMillis();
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
        var annex = new HeadAnnex(kept.agesMillis(), clockRuns.list(), others);
        var head =
                new Head(
                        name,
                        source.clusterId(),
                        end,
                        completeMillis,
                        kept.bases(),
                        kept.gaps(),
                        annex);
        Pieces.StoredHead stored = archive.pieces().writeHead(head);
        writtenFingerprint = stored.fingerprint();
        archive.progress().wrote(stored.bytes());
        archive.progress().saw(head);
        written = head;
        return head;
    }

    private void startHousekeeping(Head head, long uptime) {
        long period = Math.min(HOUSEKEEPING_MILLIS, archive.policy().baseInterval().toMillis());
        if (housekeeping == null && uptime >= housekeepingDueMillis) {
            housekeepingDueMillis = uptime + period;
            housekeeping =
                    CompletableFuture.supplyAsync(() -> chores.run(head), archive.background());
        }
    }

    /// Returns whether the head has to name other bases now.
    private boolean collectHousekeeping() {
        CompletableFuture<Housekeeping.Findings> done = housekeeping;
        if (done == null || !done.isDone()) {
            return false;
        }
        housekeeping = null;

        List<BaseName> before = kept.bases();
        // A base that is lost stays, so that it is noticed.
        done.join().present().forEach(kept::add);
        done.join().oldest().ifPresent(kept::dropBefore);
        return !kept.bases().equals(before);
    }

    /// The bases that a timeline must have, their ages, and the gaps between them. Used by one
    /// thread.
    private static final class KeptBases {
        /// With the uptime at which each was written, which is negative before this process began.
        private final TreeMap<BaseName, Long> bases = new TreeMap<>(BaseName.ORDER);

        private final List<Head.Gap> gaps = new ArrayList<>();
        private final LongSupplier uptimeMillis;

        KeptBases(LongSupplier uptimeMillis) {
            this.uptimeMillis = uptimeMillis;
        }

        /// Oldest first.
        List<BaseName> bases() {
            return List.copyOf(bases.keySet());
        }

        List<Long> agesMillis() {
            long now = uptimeMillis.getAsLong();
            return bases.values().stream().map(written -> now - written).toList();
        }

        List<Head.Gap> gaps() {
            return List.copyOf(gaps);
        }

        void addAll(Head head) {
            for (int i = 0; i < head.bases().size(); i++) {
                bases.put(head.bases().get(i), uptimeMillis.getAsLong() - head.ageMillis(i));
            }
            gaps.addAll(head.gaps());
        }

        /// One that was not known counts as new, whatever its name says.
        void add(BaseName base) {
            bases.putIfAbsent(base, uptimeMillis.getAsLong());
        }

        void add(Head.Gap gap) {
            gaps.add(gap);
        }

        void dropBefore(BaseName oldest) {
            bases.headMap(oldest).clear();
            gaps.removeIf(gap -> gap.last() <= oldest.index());
        }
    }
}
