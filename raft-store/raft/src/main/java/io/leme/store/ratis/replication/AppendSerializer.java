package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.StreamException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// Lets only one message with entries at a time into Ratis, and no vote meanwhile. Heartbeats pass.
///
/// Ratis expects all entries on one stream, one message after the other. But a leader that has lost
/// its stream opens another one and sends again, while the follower may still be working on the
/// first:
///
/// - The log doesn't wait for its turn then but throws, and the follower's election timer stops for
///   ever (`ElectionTimer`).
/// - Ratis checks the term of entries first and appends them later, without a lock. A vote in
///   between would be given for a log without these entries, which this member then acknowledges to
///   an outdated leader: they could be reported as committed, and lost.
/// - Entries that come again are not written again, and Ratis acknowledges them at once, though the
///   first copy may not be on disk yet. Here they wait for the disk.
/// - Ratis waits for room in the queue to the disk while it holds the log's lock
///   ([org.apache.ratis.server.impl.LogWriteQueue]). Here entries wait for room first.
///
/// Tests: `AppendSerializerTest`, `RacingAppendsTest`, `SlowDiskTest`.
///
/// A turn lasts until the entries are in the queue to the disk, not until they are on disk. A
/// follower takes its turn on the event loop that has read the entries. If it has to wait (for its
/// turn, for the disk, or because a candidate or leader must end its role first) it waits on a
/// thread of its own, and the event loop goes on. The next message of its stream waits meanwhile.
public final class AppendSerializer {
    private static final Duration POLL = Duration.ofMillis(1);

    /// Entries that wait for the disk for longer fail, and the leader sends them again.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Ticker ticker;
    private final ToIntFunction<RaftLog> queuedWrites;
    private final Predicate<RaftLog> lacksRoom;
    private final ReentrantLock turn = new ReentrantLock();
    private final RaftServer.Division division;
    private volatile boolean closed;

    /// @param queuedWrites number of writes and truncations of a log that have not begun
    /// @param lacksRoom whether a message may not fit into the queue of these
    public AppendSerializer(
            RaftServer.Division division,
            ToIntFunction<RaftLog> queuedWrites,
            Predicate<RaftLog> lacksRoom,
            Ticker ticker) {
        this.ticker = ticker;
        this.division = division;
        this.queuedWrites = queuedWrites;
        this.lacksRoom = lacksRoom;
    }

    /// Runs `append` if that needs no wait: this member follows, no other message has its turn, and
    /// the disk has no entries to take first.
    ///
    /// @return whether it has run
    boolean tryAppend(AppendEntriesRequestProto request, Runnable append) {
        if (!isFollower()) {
            return false;
        }
        if (request.getEntriesCount() == 0) {
            append.run();
            return true;
        }
        if (!turn.tryLock()) {
            return false;
        }
        try {
            if (waitsForDisk(request)) {
                return false;
            }
            append.run();
            return true;
        } finally {
            turn.unlock();
        }
    }

    /// Keeps other entries and votes out while it waits. Not for the event loop.
    void waitAndAppend(AppendEntriesRequestProto request, Runnable append) {
        turn.lock();
        try {
            awaitEnd(() -> waitsForDisk(request));
            append.run();
        } finally {
            turn.unlock();
        }
    }

    /// Waits until no entries are being appended or written, and keeps others out until [#endVote].
    /// A request for a vote makes this member restart its election timer, and a leader counts
    /// itself for the entries that it believes to have on disk. Not for event loops.
    public void beginVote() {
        turn.lock();
        try {
            awaitEnd(() -> queuedWrites.applyAsInt(division.getRaftLog()) > 0);
        } catch (RuntimeException late) {
            turn.unlock();
            throw late;
        }
    }

    public void endVote() {
        turn.unlock();
    }

    /// Waits for the turn in progress, and refuses those that wait or come later. They run on
    /// threads that Ratis does not know, and would write its files after it has closed.
    public void close() {
        closed = true;
        try {
            if (turn.tryLock(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                turn.unlock();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Whether this member appends entries without ending another role first.
    private boolean isFollower() {
        RaftPeerRole role = division.getInfo().getCurrentRole();
        return role == RaftPeerRole.FOLLOWER || role == RaftPeerRole.LISTENER;
    }

    /// Whether more of the log has to be on disk before these entries may be appended.
    private boolean waitsForDisk(AppendEntriesRequestProto append) {
        if (append.getEntriesCount() == 0) {
            return false;
        }
        RaftLog log = division.getRaftLog();
        return lacksRoom.test(log) || isBeingWritten(append.getEntries(0).getIndex(), log);
    }

    /// Whether this entry is in the log already, and the end of the log is not on disk. The flush
    /// index alone doesn't tell: it is too high while a truncation of flushed entries is queued.
    private boolean isBeingWritten(long index, RaftLog log) {
        return index < log.getNextIndex()
                && (queuedWrites.applyAsInt(log) > 0
                        || log.getFlushIndex() < log.getNextIndex() - 1);
    }

    private void awaitEnd(BooleanSupplier writing) {
        long until = ticker.nanos() + TIMEOUT.toNanos();
        while (!closed && writing.getAsBoolean()) {
            if (ticker.nanos() > until) {
                throw new IllegalStateException(
                        "entries that came before are not on disk after " + TIMEOUT);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        if (closed) {
            throw new StreamException(GrpcCode.UNAVAILABLE, "this member is stopping");
        }
    }
}
