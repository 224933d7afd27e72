package io.leme.store.ratis.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.segmented.LogEnd;
import org.jspecify.annotations.Nullable;

/// Makes the messages for one follower, and numbers them.
///
/// Ratis adds entries to a message for half of the time until the next heartbeat, so that a
/// follower that replies slower than heartbeats are sent would get them one by one. Here a message
/// takes one entry of any size, and more up to a fixed size.
///
/// Threads: one at a time makes messages, and any asks for the next number.
final class AppendRequests {
    private static final int MAX_BYTES = 1 << 20;

    /// They must fit into half of the follower's queue to its disk
    /// ([org.apache.ratis.server.impl.LogWriteQueue]).
    private static final int MAX_ENTRIES = 1024;

    private final LogAppender appender;
    private final AtomicLong callIds = new AtomicLong();

    AppendRequests(LogAppender appender) {
        this.appender = appender;
    }

    long nextCallId() {
        return callIds.get();
    }

    /// @param checksLog whether the follower has to have all entries that were sent; only then does
    ///   the heartbeat tell it of commits
    AppendEntriesRequestProto heartbeat(boolean checksLog) {
        long next = appender.getFollower().getNextIndex();
        return request(List.of(), checksLog ? appender.getPrevious(next) : null);
    }

    /// The follower's next entries. Empty if the log no longer has them, or the entry before them.
    Optional<AppendEntriesRequestProto> entries() throws RaftLogIOException {
        FollowerInfo follower = appender.getFollower();
        long next = follower.getNextIndex();
        TermIndex previous = appender.getPrevious(next);
        if (previous == null && next > 0 && next != follower.getSnapshotIndex() + 1) {
            return Optional.empty();
        }
        List<LogEntryProto> entries = read(appender.getRaftLog(), next);
        return entries.isEmpty() ? Optional.empty() : Optional.of(request(entries, previous));
    }

    private static List<LogEntryProto> read(RaftLog log, long first) throws RaftLogIOException {
        List<LogEntryProto> entries = new ArrayList<>(1);
        long end = Math.min(LogEnd.nextIndex(log), first + MAX_ENTRIES);
        long bytes = 0;
        for (long index = first; index < end; index++) {
            LogEntryProto entry = log.get(index);
            if (entry == null || (index > first && bytes + entry.getSerializedSize() > MAX_BYTES)) {
                break;
            }
            entries.add(entry);
            bytes += entry.getSerializedSize();
        }
        return entries;
    }

    private AppendEntriesRequestProto request(
            List<LogEntryProto> entries, @Nullable TermIndex previous) {
        return appender.getLeaderState()
                .newAppendEntriesRequestProto(
                        appender.getFollower(), entries, previous, callIds.getAndIncrement());
    }
}
