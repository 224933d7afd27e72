package org.apache.ratis.server.impl;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentChannel;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;

/// Runs after every flush of the log, on the thread that writes the log.
///
/// Ratis wakes another thread after each flush to move the commit index, while all callers wait.
/// Here the index is moved at once. The same place keeps three more patches up to date:
/// [StaleFlushIndex], [IntrinsicCrc32C] and [SegmentChannel].
public final class FlushListener implements Runnable {
    private final RaftServerImpl server;
    private final RaftLog log;
    private final Object worker;
    private final StaleFlushIndex acknowledged;
    private final IntrinsicCrc32C checksum = new IntrinsicCrc32C();
    private final LongConsumer synced;
    private final BooleanSupplier commit;

    private FlushListener(RaftServerImpl server, LongConsumer synced, BooleanSupplier commit) {
        this.synced = synced;
        this.server = server;
        this.commit = commit;
        log = server.getRaftLog();
        worker = RatisInternals.LOG_WORKER.get(log);
        acknowledged = new StaleFlushIndex(RatisInternals.WORKER_WRITES.get(worker));
    }

    /// Called once, when the server has started.
    ///
    /// @param synced gets the last entry that is on disk, before it is acknowledged
    /// @param commit moves the commit index; false when that is left to Ratis
    public static void install(
            RaftServer.Division division, LongConsumer synced, BooleanSupplier commit) {
        FlushListener listener = new FlushListener((RaftServerImpl) division, synced, commit);
        RatisInternals.WORKER_FLUSHED.set(listener.worker, listener);
    }

    @Override
    public void run() {
        synced.accept(log.getFlushIndex());
        acknowledged.lowerTo(log.getFlushIndex());
        if (RatisInternals.WORKER_SEGMENT.getNullable(worker)
                instanceof SegmentedRaftLogOutputStream open) {
            checksum.useIn(open);
            SegmentChannel.useIn(open);
        }
        if (!commit.getAsBoolean()) {
            server.submitUpdateCommitEvent();
        }
    }
}
