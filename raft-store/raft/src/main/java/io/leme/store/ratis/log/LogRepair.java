package io.leme.store.ratis.log;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.config.RatisSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/// Changes the files of a damaged log, while its member does not run. Each step may be repeated
/// after a crash. The term and the vote are never given up.
///
/// Tests: `SelfRepairTest`, and the model `refill.pml`.
public final class LogRepair {
    private final RatisSettings settings;
    private final Path segments;

    public LogRepair(RatisSettings settings) {
        this.settings = settings;
        this.segments = settings.segments();
    }

    /// Restores term, vote and configuration from their copies, where that is needed.
    ///
    /// @throws UnusableLogException when a copy is damaged too
    public void restoreMetadata() throws IOException {
        for (MetadataFile file : MetadataFile.values()) {
            file.restore(segments);
            var _ = file.read(segments);
        }
        MetadataFile.TERM_AND_VOTE.requireIn(segments);
    }

    /// Sets aside the damaged segments whose entries are all in the state, with those before them.
    /// That loses no more than a purge does, so it needs no other member.
    ///
    /// @param durable last entry that the state contains without the log
    public void dropCoveredDamage(LogPosition durable) throws IOException {
        List<Segment> all = Segment.in(segments);
        for (int i = all.size() - 1; i >= 0; i--) {
            // Later segments need the state's last entry, which shows that they continue the state.
            long covered = i == all.size() - 1 ? durable.index() : durable.index() - 1;
            if (isCoveredDamage(all.get(i), covered)) {
                setAside(all.subList(0, i + 1));
                return;
            }
        }
    }

    private static boolean isCoveredDamage(Segment segment, long covered) throws IOException {
        SegmentScan scan = SegmentScan.of(segment.file(), segment.first(), -1);
        if (!scan.damaged() && scan.lastIndex() == segment.last().orElse(scan.lastIndex())) {
            return false;
        }
        OptionalLong last =
                segment.last().isPresent()
                        ? segment.last()
                        : SegmentScan.finalIndex(segment.file());
        return last.isPresent() && last.getAsLong() <= covered;
    }

    /// Whether a quorum in `term` that has applied entry `applied` can be of this member's cluster.
    /// The ids alone do not say so after a forced new cluster ([Generations]) or a restore.
    public boolean isContinuedBy(long term, long applied) throws IOException {
        long ownTerm = MetadataFile.readTerm(segments);
        LogPosition own = AppliedMarker.open(settings.directory()).position();
        return !Generations.isEarlier(term, ownTerm)
                && term >= own.term()
                && applied >= own.index();
    }

    /// Whether this log has all that this member has acknowledged after entry `applied`, which a
    /// member in `term` has applied.
    public boolean canFollow(long term, long applied) throws IOException {
        List<Segment> all = Segment.in(segments);
        long own = AppliedMarker.open(settings.directory()).lastOnDisk();
        boolean gapless =
                all.isEmpty() ? own >= 0 && applied >= own : applied >= all.getFirst().first() - 1;
        return gapless
                && applied >= 0
                && !Generations.isEarlier(term, MetadataFile.readTerm(segments));
    }

    /// Sets all entries aside. The member may have acknowledged some that it now lacks, so it
    /// withholds its vote until a leader has refilled it ([HistoryMarker]).
    ///
    /// @param term that of the others, because the saved one may be from an older copy of the log
    public void dropEntries(long term) throws IOException {
        HistoryMarker.markLost(settings.directory());
        raiseTerm(term);
        setAside(Segment.in(segments));
        AppliedMarker.delete(settings.directory());
    }

    /// Prepares the log for a state that was fetched at `position`, which may be beyond its end.
    /// The member would otherwise miss the terms and the changes of members in between.
    ///
    /// @param configuration the last one in the log of the state's source
    /// @throws IOException when the state does not fit this log. Nothing has changed then.
    public void prepareFor(LogPosition position, LogEntryProto configuration) throws IOException {
        var marker = AppliedMarker.open(settings.directory());
        if (position.index() < marker.position().index() && !continues(position)) {
            throw new IOException("its state belongs to another past than this member's log");
        }
        if (configuration.getIndex() > position.index()) {
            if (continues(position)) {
                // This log has every configuration up to the state, and its term.
                return;
            }
            throw new IOException("the members changed during the copy");
        }
        raiseTerm(position.term());
        if (marker.isOlderThan(position.index())) {
            marker.forgetSynced();
        }
        MetadataFile.CONFIGURATION.write(segments, configuration.toByteArray());
        DurableFiles.force(segments);
    }

    /// Whether this log has the entry at `position`, or begins right after it.
    private boolean continues(LogPosition position) throws IOException {
        List<Segment> all = Segment.in(segments);
        for (Segment segment : all.reversed()) {
            if (segment.first() <= position.index()) {
                SegmentScan scan =
                        SegmentScan.of(segment.file(), segment.first(), position.index());
                return scan.termOfWanted() == position.term();
            }
        }
        return !all.isEmpty() && all.getFirst().first() == position.index() + 1;
    }

    private void raiseTerm(long term) throws IOException {
        if (MetadataFile.readTerm(segments) < term) {
            MetadataFile.writeVote(segments, RaftStorageMetadata.valueOf(term, null));
            DurableFiles.force(segments);
        }
    }

    /// Replaces the files of an earlier repair, so that they take no more space than one log.
    private void setAside(List<Segment> damaged) throws IOException {
        if (damaged.isEmpty()) {
            return;
        }
        Path aside = settings.directory().resolve("damaged");
        DurableFiles.remove(aside);
        Files.createDirectory(aside);
        for (Segment segment : damaged) {
            Files.move(segment.file(), aside.resolve(segment.file().getFileName()));
        }
        DurableFiles.force(aside);
        DurableFiles.force(segments);
    }
}
