package io.leme.store.base;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// Finds sectors that a device cannot read, or whose checksum has failed in the file system. A read
/// that fails once proves nothing, so each is repeated.
public final class Sectors {
    private static final int STEP_BYTES = 64 << 10;
    private static final int PAGE_BYTES = 4 << 10;

    private Sectors() {}

    /// As [FileChannel#read(ByteBuffer, long)].
    public interface Source {
        int read(ByteBuffer target, long position) throws IOException;
    }

    /// @throws IOException when the file cannot be opened
    public static boolean hasUnreadable(Path file, long from, long bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long present = Math.min(bytes, channel.size() - from);
            return readableBytes(channel::read, from, present) < present;
        }
    }

    /// Where the part behind the last unreadable page of a file begins; 0 if it has none.
    public static long readableFrom(Source file, long size) throws IOException {
        long from = 0;
        for (long end; (end = from + readableBytes(file, from, size - from)) < size; ) {
            from = Math.min(size, end + PAGE_BYTES);
        }
        return from;
    }

    /// How many of the `bytes` at `from` lie before the first unreadable page.
    public static long readableBytes(Source file, long from, long bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(STEP_BYTES);
        int step = STEP_BYTES;
        for (long done = 0; done < bytes; ) {
            int length = (int) Math.min(step, bytes - done);
            try {
                int read = file.read(buffer.clear().limit(length), from + done);
                done = read < 0 ? bytes : done + read;
                step = STEP_BYTES;
            } catch (ClosedChannelException interrupted) {
                throw interrupted;
            } catch (IOException unreadable) {
                if (step == PAGE_BYTES) {
                    return done;
                }
                step = PAGE_BYTES;
            }
        }
        return bytes;
    }
}
