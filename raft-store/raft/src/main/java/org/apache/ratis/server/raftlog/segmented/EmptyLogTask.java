package org.apache.ratis.server.raftlog.segmented;

import org.apache.ratis.server.raftlog.RaftLog;

/// A task that wakes the thread that writes the log, and does nothing.
public final class EmptyLogTask extends SegmentedRaftLog.Task {
    @Override
    void execute() {}

    @Override
    long getEndIndex() {
        return RaftLog.INVALID_LOG_INDEX;
    }
}
