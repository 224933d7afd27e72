package io.leme.store.ratis.replication;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;

/// Lets one follower know which entries are committed. With plain Ratis it learns that by the next
/// heartbeat, whose reply makes it as expensive as an entry.
///
/// A *commit notice* says "entry 7 of term 2 is committed". That stays true, whoever sends it and
/// whenever it arrives. A follower that has this entry has the same entries before it as the
/// leader, and one that lacks it ignores the notice.
///
/// A *flush notice* says "the leader of term 2 has entry 7 on disk, and is a quorum with you". It
/// takes the place of the commit notice, and leaves a round trip earlier ([FollowerCommit]).
///
/// Notices may be lost, late or out of order: heartbeats carry the commit index too.
///
/// Test: `CommitNotifierTest`.
///
/// Threads: any.
public final class CommitNotifier {
    private final NoticeSender commits;
    private final NoticeSender flushes;
    private final NoticeDelay delay;
    private volatile long flushedIndex = LogPosition.NONE.index();

    public CommitNotifier(
            NoticeSender commits, NoticeSender flushes, Ticker ticker, DelayedExecutor alarm) {
        this.commits = commits;
        this.flushes = flushes;
        delay = new NoticeDelay(ticker, alarm);
        flushes.onReply(reply -> delay.setIdle(NoticeDemand.saysIdle(reply)));
    }

    /// Whether a flush notice has taken the place of the commit notice for this entry.
    boolean hasFlushed(long index) {
        return index <= flushedIndex;
    }

    /// @param entry one that the follower has acknowledged
    /// @return false when the follower cannot be told
    boolean committed(LogPosition entry) {
        return send(commits, entry);
    }

    void flushed(LogPosition entry) {
        if (send(flushes, entry)) {
            flushedIndex = entry.index();
        }
    }

    private boolean send(NoticeSender sender, LogPosition entry) {
        return (sender.isReady() && delay.tryHold(entry.index(), () -> sender.send(entry)))
                || sender.send(entry);
    }

    void close() {
        delay.setIdle(false);
        commits.close();
        flushes.close();
    }
}
