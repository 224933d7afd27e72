package io.leme.store.ratis.replication;

import io.leme.store.consensus.LogPosition;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CommitIndex;
import org.jspecify.annotations.Nullable;

/// Lets a follower commit the entries that it and the leader have on disk, where these two are a
/// quorum. A write that this member has forwarded then takes one round trip, and not two.
///
/// The follower commits an entry of its current term when it has acknowledged that entry and the
/// leader's *flush notice* covers it, both in that term. It uses its acknowledgement instead of
/// Ratis' flush index, because that index is too high while a truncation is queued.
/// docs/internals/replication.md explains why this is safe.
///
/// Tests: `FollowerCommitTest`, and the model `follower-commit.pml`.
///
/// Threads: any. Each side writes its position before it reads the other's.
public final class FollowerCommit {
    private static final BinaryOperator<LogPosition> LATER =
            BinaryOperator.maxBy(
                    Comparator.comparingLong(LogPosition::term)
                            .thenComparingLong(LogPosition::index));

    private volatile RaftServer.@Nullable Division division;
    private volatile LogPosition acknowledged = LogPosition.NONE;
    private final AtomicReference<LogPosition> flushedByLeader =
            new AtomicReference<>(LogPosition.NONE);

    /// Called once, before the port opens.
    public void connect(RaftServer.Division ofThisMember) {
        division = ofThisMember;
    }

    /// Called for a flush notice: the leader of this term has its log on disk up to this index.
    public void leaderFlushed(LogPosition notice) {
        RaftServer.Division known = division;
        // A notice of a later term would hide those of the current leader, and would be of no use
        // yet.
        if (known != null && notice.term() <= known.getInfo().getCurrentTerm()) {
            flushedByLeader.accumulateAndGet(notice, LATER);
            commit();
        }
    }

    /// Whether the leader of this term has sent a flush notice.
    public boolean isUsedIn(long term) {
        return flushedByLeader.get().term() == term;
    }

    /// The entry that is committed if it is in the follower's log; [LogPosition#NONE] if none is.
    static LogPosition committed(LogPosition acknowledged, LogPosition notice, long currentTerm) {
        return acknowledged.term() == currentTerm && notice.term() == currentTerm
                ? new LogPosition(currentTerm, Math.min(acknowledged.index(), notice.index()))
                : LogPosition.NONE;
    }

    private void commit() {
        RaftServer.Division known = division;
        if (known == null || !known.getInfo().getLifeCycleState().isRunning()) {
            return;
        }
        LogPosition entry =
                committed(acknowledged, flushedByLeader.get(), known.getInfo().getCurrentTerm());
        if (entry.index() > known.getRaftLog().getLastCommittedIndex()) {
            CommitIndex.advanceIfPresent(known, entry.index(), entry.term());
        }
    }

    /// Called before this member sends a reply to the leader.
    void acknowledging(AppendEntriesReplyProto reply) {
        if (reply.getResult() == AppendResult.SUCCESS && !reply.getIsHearbeat()) {
            acknowledged = new LogPosition(reply.getTerm(), reply.getMatchIndex());
            commit();
        }
    }
}
