package io.leme.bench.scale;

import io.leme.bench.http.ResponseHandler;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/// Passes a response to a scanner, and keeps its beginning, which tells the reason of an error.
abstract class ScanningHandler implements ResponseHandler {
    private static final int EXCERPT_BYTES = 300;

    private final MessageScanner scanner;
    private String beginning = "";
    private long bytes;

    ScanningHandler(MessageScanner scanner) {
        this.scanner = scanner;
    }

    @Override
    public void part(ByteBuf piece) {
        if (bytes == 0) {
            int length = Math.min(piece.readableBytes(), EXCERPT_BYTES);
            beginning = piece.toString(piece.readerIndex(), length, StandardCharsets.ISO_8859_1);
        }
        bytes += piece.readableBytes();
        scanner.read(piece);
    }

    final MessageScanner scanner() {
        return scanner;
    }

    final long bytes() {
        return bytes;
    }

    /// The readable characters among the first bytes.
    final String excerpt() {
        return beginning.replaceAll("[^ -~]+", " ").strip();
    }
}
