package org.apache.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Drops entries from Ratis' cache once they are applied and sent, so that they die young. Ratis
/// keeps two segments on the heap, which every young collection would copy.
///
/// A dropped entry that is needed again is read alone. Ratis would load its whole segment, and fail
/// on one that is being written.
///
/// Test: `EntryCacheTest`.
///
/// Threads: the apply thread.
public final class EntryCache {
    private static final int DROP_EVERY_BYTES = 64 << 10;

    /// The heap of a cached entry beside its bytes.
    private static final int ENTRY_BYTES = 512;

    /// A follower that lacks more applied entries is served from the files.
    private static final int MAX_KEPT_ENTRIES = 64;

    private final RaftServer.Division division;
    private final EntryReader files;
    private long bytesSinceDrop;
    private long dropped = RaftLog.INVALID_LOG_INDEX;

    /// Reads an entry from a segment file.
    @FunctionalInterface
    public interface EntryReader {
        /// @param file the segment's name in memory, which the file may not have yet, or any more
        ByteBuffer read(Path file, long offset) throws IOException;
    }

    public EntryCache(RaftServer.Division division, EntryReader files) {
        this.division = division;
        this.files = files;
    }

    /// Whether an entry can be read without the disk. May be called by any thread.
    public static boolean contains(RaftLog log, long index) {
        LogSegment segment = ((SegmentedRaftLog) log).getRaftLogCache().getSegment(index);
        LogSegment.LogRecord record = segment == null ? null : segment.getLogRecord(index);
        return segment != null
                && record != null
                && segment.getEntryFromCache(record.getTermIndex()) != null;
    }

    public void applied(long index, int bytes) {
        bytesSinceDrop += ENTRY_BYTES + bytes;
        if (bytesSinceDrop < DROP_EVERY_BYTES) {
            return;
        }
        bytesSinceDrop = 0;
        long sent = index;
        for (long next :
                Objects.requireNonNullElse(
                        division.getInfo().getFollowerNextIndices(), new long[0])) {
            sent = Math.min(sent, next - 1);
        }
        dropUpTo(Math.max(sent, index - MAX_KEPT_ENTRIES));
    }

    private void dropUpTo(long last) {
        var log = (SegmentedRaftLog) division.getRaftLog();
        dropped = Math.max(dropped, log.getStartIndex() - 1);
        while (dropped < last) {
            LogSegment segment = log.getRaftLogCache().getSegment(dropped + 1);
            if (segment == null || !segment.containsIndex(dropped + 1)) {
                // It is being closed or purged.
                return;
            }
            RatisInternals.ENTRY_LOADER.set(segment, new SingleEntryLoader(segment, log));
            while (dropped < Math.min(last, segment.getEndIndex())) {
                LogSegment.LogRecord record = segment.getLogRecord(++dropped);
                if (record != null) {
                    segment.removeEntryCache(record.getTermIndex(), LogSegment.Op.REMOVE_CACHE);
                }
            }
        }
    }

    private final class SingleEntryLoader extends LogSegment.LogEntryLoader {
        private final LogSegment segment;

        SingleEntryLoader(LogSegment segment, SegmentedRaftLog log) {
            segment.super(log.getRaftLogMetrics());
            this.segment = segment;
        }

        @Override
        public LogEntryProto load(LogSegment.LogRecord record) throws IOException {
            var entry =
                    LogEntryProto.parseFrom(
                            files.read(segment.getFile().toPath(), record.getOffset()));
            if (!TermIndex.valueOf(entry).equals(record.getTermIndex())) {
                throw new IOException(segment + " has no entry " + record.getTermIndex());
            }
            return entry;
        }
    }
}
