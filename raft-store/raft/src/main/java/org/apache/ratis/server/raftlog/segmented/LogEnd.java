package org.apache.ratis.server.raftlog.segmented;

import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// Finds the end of the log, which a leader needs a dozen times for each entry. Ratis takes a lock
/// and searches the open segment twice.
///
/// Threads: any.
public final class LogEnd {
    private LogEnd() {}

    /// As [RaftLog#getEntries], without its lock for a single entry of the open segment.
    public static LogEntryHeader[] headers(RaftLog log, long from, long until) {
        LogSegment open = openSegment(log);
        LogSegment.LogRecord only =
                open == null || until != from + 1 ? null : open.getLogRecord(from);
        return only == null
                ? log.getEntries(from, until)
                : new LogEntryHeader[] {only.getLogEntryHeader()};
    }

    /// As [RaftLog#getNextIndex].
    public static long nextIndex(RaftLog log) {
        LogSegment open = openSegment(log);
        TermIndex last = open == null ? null : open.getLastTermIndex();
        return last == null ? log.getNextIndex() : last.getIndex() + 1;
    }

    private static @Nullable LogSegment openSegment(RaftLog log) {
        return log instanceof SegmentedRaftLog segmented
                ? segmented.getRaftLogCache().getOpenSegment()
                : null;
    }
}
