package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Writes the log without syncing it to disk, for `--unsafe-no-fsync`.
///
/// Ratis syncs in each flush, and its settings can at most move that to another thread. This runs
/// before each flush: it writes what the flush would write, and marks it as synced. Only the first
/// bytes of each new file are still synced.
///
/// Test: `UnsyncedLogTest`.
///
/// Threads: the one that writes the log.
public final class UnsyncedLog implements Runnable {
    private final RaftServer.Division division;

    public UnsyncedLog(RaftServer.Division division) {
        this.division = division;
    }

    @Override
    public void run() {
        Object worker = RatisInternals.LOG_WORKER.get(division.getRaftLog());
        @Nullable Object segment = RatisInternals.WORKER_SEGMENT.getNullable(worker);
        if (segment == null) {
            return;
        }

        Object file = RatisInternals.SEGMENT_FILE.get(segment);
        try {
            RatisInternals.WRITE_BUFFER.invoke(file);
        } catch (Throwable e) {
            throw new IllegalStateException("the log can't be written", e);
        }
        RatisInternals.FILE_SYNCED.set(file, true);
    }
}
