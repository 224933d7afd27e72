package io.leme.gateway.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Compresses messages into one member of a gzip stream. It has native memory until it is closed.
///
/// Threads: one.
public final class GzipMember implements AutoCloseable {
    private static final int BUFFER_BYTES = 8 * 1024;

    private final ByteArrayOutputStream compressed = new ByteArrayOutputStream(BUFFER_BYTES);
    private final FastestGzip gzip;

    private static final class FastestGzip extends GZIPOutputStream {
        FastestGzip(ByteArrayOutputStream target) throws IOException {
            super(target, BUFFER_BYTES, true);
            def.setLevel(Deflater.BEST_SPEED);
        }

        void release() {
            def.end();
        }
    }

    GzipMember() {
        try {
            gzip = new FastestGzip(compressed);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// A whole member.
    public static byte[] of(List<Message> messages) {
        try (var member = new GzipMember()) {
            member.add(messages);
            return member.finish();
        }
    }

    void add(List<Message> messages) {
        try {
            for (Message message : messages) {
                gzip.write(message.head());
                gzip.write(message.body());
                gzip.write(message.tail());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// The length of [#take].
    int available() {
        return compressed.size();
    }

    /// Removes the compressed bytes so far.
    byte[] take() {
        byte[] taken = compressed.toByteArray();
        compressed.reset();
        return taken;
    }

    /// Ends the member, and returns what has not been taken. The flush puts an empty block before
    /// its end, without which Go's reader would keep the last bytes until the next member begins.
    byte[] finish() {
        try {
            gzip.flush();
            gzip.finish();
            return take();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Override
    public void close() {
        gzip.release();
    }
}
