package org.apache.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.util.function.CheckedBiFunction;

/// Writes the open segment, with zeros ahead only of small entries.
///
/// A sync of a file that has grown also has to write its size and its blocks, which zeros ahead
/// spare the next entries. Ratis puts them before all entries, and so writes the log twice. For a
/// large entry that costs more than it saves.
///
/// Test: `SegmentChannelTest`.
///
/// Threads: the one that writes the log.
public final class SegmentChannel extends BufferedWriteChannel {
    static final int LARGE_BYTES = 16 << 10;

    /// Few enough that their sync takes hardly longer than that of one entry.
    static final int AHEAD_BYTES = 128 << 10;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(AHEAD_BYTES);

    private final FileChannel file;
    private long end;
    private long size;

    private SegmentChannel(String name, FileChannel file, ByteBuffer buffer) throws IOException {
        super(name, file, buffer);
        this.file = file;
        end = file.position();
        size = file.size();
    }

    /// Takes the place of Ratis' channel, unless it has done so. The segment must be flushed.
    public static void useIn(SegmentedRaftLogOutputStream segment) {
        Object plain = RatisInternals.SEGMENT_FILE.get(segment);
        if (plain instanceof SegmentChannel) {
            return;
        }
        var file = (FileChannel) RatisInternals.FILE_CHANNEL.get(plain);
        var buffer = (ByteBuffer) RatisInternals.FILE_BUFFER.get(plain);
        try {
            RatisInternals.SEGMENT_FILE.set(
                    segment, new SegmentChannel(plain.toString(), file, buffer));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void preallocateIfNecessary(
            long bytes, CheckedBiFunction<FileChannel, Long, Long, IOException> preallocate) {
        // Decided when the size of the whole write is known.
    }

    @Override
    void writeToChannel(ByteBuffer entries) throws IOException {
        int bytes = entries.remaining();
        super.writeToChannel(entries);
        end += bytes;
        if (end > size) {
            size = end + (bytes < LARGE_BYTES ? file.write(ZEROS.duplicate(), end) : 0);
        }
    }
}
