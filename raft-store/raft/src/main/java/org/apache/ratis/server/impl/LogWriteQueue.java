package org.apache.ratis.server.impl;

import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.DataQueue;

/// Reports how full the queue of the thread that writes the log is.
///
/// Ratis waits for room in that queue while it holds the log's lock. Only the writing thread makes
/// room, and that thread needs the same lock to reply for what it has written, for which it waits a
/// second with each message. A follower whose disk is slower than its leader would all but stop, so
/// entries wait for room before Ratis gets them.
///
/// Test: `SlowDiskTest`.
public final class LogWriteQueue {
    private LogWriteQueue() {}

    /// Writes and truncations that have not begun.
    public static int size(RaftLog log) {
        return queue(log).getNumElements();
    }

    /// Whether more than half of the queue is taken. The entries of one message fit into the other
    /// half.
    public static boolean isHalfFull(RaftLog log) {
        DataQueue<?> queue = queue(log);
        return queue.getNumElements() > queue.getElementLimit() / 2
                || queue.getNumBytes() > queue.getByteLimit() / 2;
    }

    private static DataQueue<?> queue(RaftLog log) {
        return (DataQueue<?>) RatisInternals.WORKER_QUEUE.get(RatisInternals.LOG_WORKER.get(log));
    }
}
