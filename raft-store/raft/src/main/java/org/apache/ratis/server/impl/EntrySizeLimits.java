package org.apache.ratis.server.impl;

import java.nio.ByteBuffer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;

/// Raises Ratis' limits when an entry above them is about to be appended.
///
/// Ratis has one size for the largest entry that it appends, writes and reads, and allocates a
/// buffer of that size at the start. A follower with a lower limit than its leader ends over a
/// larger entry. Members may have different limits for requests, as in etcd, so each begins with
/// the usual size and takes whatever its leader sends.
///
/// Test: `LargeEntryTest`.
public final class EntrySizeLimits {
    /// More than Ratis adds to an entry, in a message and on disk.
    private static final int OVERHEAD_BYTES = 1024;

    private static final int STEP_BYTES = 4 << 20;

    private final RaftServer.Division division;
    private volatile int limitBytes;

    /// The limit that the write buffer is made for. Belongs to the thread that writes the log.
    private int bufferedBytes;

    public EntrySizeLimits(RaftServer.Division division) {
        this.division = division;
        limitBytes =
                RaftServerConfigKeys.Log.Appender.bufferByteLimit(
                                division.getRaftServer().getProperties())
                        .getSizeInt();
        bufferedBytes = limitBytes;
    }

    /// Called before an entry with so many bytes of commands is appended.
    public void admit(int bytes) {
        if (bytes + OVERHEAD_BYTES > limitBytes) {
            raiseTo(Math.ceilDiv(bytes + OVERHEAD_BYTES, STEP_BYTES) * STEP_BYTES);
        }
    }

    private synchronized void raiseTo(int bytes) {
        if (bytes <= limitBytes) {
            return;
        }
        RaftLog log = division.getRaftLog();
        RatisInternals.MAX_APPENDED_BYTES.set(log, bytes);
        // All segments share this object.
        RatisInternals.SIZE.set(
                RatisInternals.MAX_READ_SIZE.get(RatisInternals.LOG_CACHE.get(log)), (long) bytes);
        // A message must fit into half of the queue, see LogWriteQueue.
        Object queue = RatisInternals.WORKER_QUEUE.get(RatisInternals.LOG_WORKER.get(log));
        RatisInternals.QUEUE_BYTES.set(
                queue, Math.max(RatisInternals.QUEUE_BYTES.getLong(queue), 2L * bytes));
        limitBytes = bytes;
    }

    /// Called before each write, by the thread that writes the log.
    public void beforeWrite() {
        int limit = limitBytes;
        if (limit == bufferedBytes) {
            return;
        }
        Object worker = RatisInternals.LOG_WORKER.get(division.getRaftLog());
        var old = (ByteBuffer) RatisInternals.WORKER_BUFFER.get(worker);
        ByteBuffer larger = ByteBuffer.allocateDirect(limit + OVERHEAD_BYTES).put(old.flip());
        RatisInternals.WORKER_BUFFER.set(worker, larger);
        RatisInternals.FILE_BUFFER.set(
                RatisInternals.SEGMENT_FILE.get(RatisInternals.WORKER_SEGMENT.get(worker)), larger);
        bufferedBytes = limit;
    }
}
