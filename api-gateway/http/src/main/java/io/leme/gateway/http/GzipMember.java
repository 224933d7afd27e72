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

    /// A gzip-compressed source. Compressed bytes are sent whenever enough of them have
    /// accumulated.
    ///
    /// @param plain the uncompressed source
    public record GzipSource(Reply.Source plain) implements Reply.Source {
        private static final int ENOUGH_BYTES = 16 * 1024;

        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            try (var member = new GzipMember()) {
                boolean[] open = {true};
                plain.writeTo(messages -> {
                    member.add(messages);
                    if (member.available() >= ENOUGH_BYTES) {
                        open[0] = sink.write(List.of(Message.of(member.take())));
                    }
                    return open[0];
                });
                if (open[0]) {
                    boolean _ = sink.write(List.of(Message.of(member.finish())));
                }
            }
        }

        @Override
        public void stop() {
            plain.stop();
        }
    }
}
