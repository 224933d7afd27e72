package io.leme.gateway.http.wire;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// Reads the chunks of a source as one stream.
public final class ChunkInputStream extends InputStream {
    private final Source source;
    private byte @Nullable [] chunk = {};
    private int position;

    /// Waits for the next chunk; null at the end.
    @FunctionalInterface
    public interface Source {
        byte @Nullable [] next() throws IOException;
    }

    public ChunkInputStream(Source source) {
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (chunk != null && position == chunk.length) {
            chunk = source.next();
            position = 0;
        }
        if (chunk == null) {
            return -1;
        }
        int count = Math.min(length, chunk.length - position);
        System.arraycopy(chunk, position, target, offset, count);
        position += count;
        return count;
    }
}
