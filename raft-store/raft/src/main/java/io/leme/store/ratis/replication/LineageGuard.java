package io.leme.store.ratis.replication;

import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps members with different pasts apart ([Lineage]). They refuse all calls of each other, so
/// neither gets the votes, entries, read indexes or copies of the other, and both keep their data.
///
/// Only one past can have a quorum, and so a leader. A member has *diverged* from the time when it
/// refuses a leader until it accepts one, or leads. It still stands for election, because the
/// leader that it has refused may have been deposed without knowing it.
///
/// Tests: `LineageTest`, `ForkedHistoryTest`. Threads: any.
public final class LineageGuard {
    private static final Logger LOG = LoggerFactory.getLogger(LineageGuard.class);

    private final Supplier<Lineage> own;
    private final BooleanSupplier replayed;
    private volatile @Nullable Leader refused;

    /// The term tells it from a later leadership of the same member.
    record Leader(String id, long term) {}

    /// @param replayed whether the state again has all that it had applied before the start
    public LineageGuard(Supplier<Lineage> own, BooleanSupplier replayed) {
        this.replayed = replayed;
        this.own = own;
    }

    /// Called for each call that is not Raft's own. A member that has diverged refuses them all,
    /// because a caller may send no lineage, and would then copy a forked state.
    ///
    /// @param leads whether this member is the leader
    /// @throws StreamException if the call is refused
    public void admitCall(PeerStream stream, boolean leads) {
        admit(stream);
        if (hasDiverged(leads)) {
            throw otherPast();
        }
    }

    void admitCandidate(PeerStream stream) {
        requireReplayed();
        admit(stream);
    }

    /// Refuses calls until the log is replayed, because the state may still be from before a fork.
    private void requireReplayed() {
        if (!replayed.getAsBoolean()) {
            throw new StreamException(GrpcCode.UNAVAILABLE, "the member still replays its log");
        }
    }

    /// Refuses a caller whose history has forked from this member's.
    private void admit(PeerStream stream) {
        if (stream.lineage().filter(own.get()::contradicts).isPresent()) {
            throw otherPast();
        }
    }

    /// Called for the first message of a leader's call. The leader has sent its lineage when it
    /// began the call, which may be before it applied the first commands of its term.
    void admit(Leader leader, PeerStream stream) {
        requireReplayed();
        check(leader, stream);
        if (stream.lineage()
                .filter(theirs -> own.get().isUnconfirmedBy(theirs, leader.term))
                .isPresent()) {
            throw new StreamException(GrpcCode.UNAVAILABLE, "the leader's lineage is outdated");
        }
    }

    /// Called again when this member's lineage has grown.
    void check(Leader leader, PeerStream stream) {
        if (leader.equals(refused) || stream.lineage().filter(own.get()::contradicts).isPresent()) {
            throw refuse(leader);
        }
    }

    /// Compares the entries of an append with this member's applied ones, because a current leader
    /// has all committed entries. This also works if the leader sends no lineage, or an old one.
    void check(Leader leader, LogPosition previous, LogPosition last) {
        Lineage lineage = own.get();
        if (lineage.contradicts(previous) || lineage.contradicts(last)) {
            throw refuse(leader);
        }
        refused = null;
    }

    /// Changes whenever a term is added to the lineage, or its checksum.
    Optional<Lineage.Term> lastTerm() {
        var terms = own.get().terms();
        return terms.isEmpty() ? Optional.empty() : Optional.of(terms.getLast());
    }

    /// @param leads whether this member is the leader
    public boolean hasDiverged(boolean leads) {
        if (leads) {
            refused = null;
        }
        return refused != null;
    }

    StreamException refuse(Leader leader) {
        Leader before = refused;
        refused = leader;
        if (before == null) {
            LOG.error(
                    "the leader {} has another history than this member, as happens after disks"
                            + " were emptied or put back to an older copy. This member serves no"
                            + " clients and keeps its data, which 'etcdctl snapshot save' can read."
                            + " To go on with the leader's data, remove this member and add it"
                            + " again with another directory, and keep this one."
                            + " To go on with this member's, stop"
                            + " the others and start it with --force-new-cluster",
                    leader.id);
        }
        return otherPast();
    }

    static StreamException otherPast() {
        return new StreamException(
                GrpcCode.FAILED_PRECONDITION, "the members have different histories");
    }
}
