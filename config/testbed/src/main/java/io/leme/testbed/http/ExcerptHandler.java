package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/// Keeps only the beginning of a response, which has the reason for an error.
public abstract class ExcerptHandler implements ResponseHandler {
    private static final int MIN_BYTES = 300;

    private final int limit;
    private String beginning = "";
    private long bytes;

    /// @param wantedBytes the length that [#beginning] needs, or 0
    protected ExcerptHandler(int wantedBytes) {
        this.limit = Math.max(MIN_BYTES, wantedBytes);
    }

    @Override
    public void part(ByteBuf piece) {
        if (bytes < limit) {
            int length = (int) Math.min(limit - bytes, piece.readableBytes());
            beginning += piece.toString(piece.readerIndex(), length, StandardCharsets.ISO_8859_1);
        }
        bytes += piece.readableBytes();
    }

    /// The size of the response so far.
    public final long bytes() {
        return bytes;
    }

    /// One character for each byte.
    protected final String beginning() {
        return beginning;
    }

    /// The printable characters of the beginning.
    public final String excerpt() {
        return beginning.replaceAll("[^ -~]+", " ").strip();
    }
}
