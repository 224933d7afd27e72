package io.leme.gateway.http.gzip;

import io.leme.gateway.http.Message;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.CRC32;

/// Compresses messages into one member of a gzip stream.
///
/// Before its end a member has an empty block. Without it, Go's reader would keep the last bytes
/// until the next member begins.
///
/// Threads: one.
public final class GzipMember {
    /// Deflate, no name and no time, the fastest level, an unknown system.
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 4, (byte) 0xff};

    private static final byte[] LAST_BLOCK = {1, 0, 0, (byte) 0xff, (byte) 0xff};
    private static final int WINDOW_BYTES = DeflateBlocks.LARGEST_BLOCK_BYTES;

    private final byte[] window;
    private final MatchFinder matches;
    private final DeflateBlocks out = new DeflateBlocks();
    private final CRC32 checksum = new CRC32();

    /// The window has compressed bytes, to which matches can refer, and then new ones.
    private int compressed;

    private int filled;

    /// Modulo 2^32, as the trailer has it.
    private int plainBytes;

    /// A member of any length.
    GzipMember() {
        this(WINDOW_BYTES);
    }

    private GzipMember(int windowBytes) {
        window = new byte[windowBytes];
        matches = new MatchFinder(windowBytes);
        out.raw(HEADER, 0, HEADER.length);
    }

    /// A whole member.
    public static byte[] of(List<Message> messages) {
        var member = new GzipMember(Math.min(Message.size(messages), WINDOW_BYTES));
        member.add(messages);
        return member.finish();
    }

    void add(List<Message> messages) {
        for (Message message : messages) {
            add(message.head());
            add(message.body());
            add(message.tail());
        }
    }

    /// The length of [#take].
    int available() {
        return out.size();
    }

    /// Removes the compressed bytes so far.
    byte[] take() {
        return out.take();
    }

    /// Ends the member, and returns what has not been taken.
    byte[] finish() {
        compress();
        var end =
                ByteBuffer.allocate(LAST_BLOCK.length + 2 * Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN);
        end.put(LAST_BLOCK).putInt((int) checksum.getValue()).putInt(plainBytes);
        out.raw(end.array(), 0, end.capacity());
        return take();
    }

    private void add(byte[] plain) {
        checksum.update(plain);
        plainBytes += plain.length;
        for (int at = 0; at < plain.length; ) {
            if (filled == window.length) {
                compress();
                slide();
            }
            int part = Math.min(plain.length - at, window.length - filled);
            System.arraycopy(plain, at, window, filled, part);
            filled += part;
            at += part;
        }
    }

    private void compress() {
        out.begin(filled - compressed);
        matches.write(window, compressed, filled, out);
        out.end(window, compressed, filled);
        compressed = filled;
    }

    private void slide() {
        int kept = DeflateBlocks.FARTHEST_MATCH;
        System.arraycopy(window, filled - kept, window, 0, kept);
        matches.slide(filled - kept);
        compressed = kept;
        filled = kept;
    }
}
