package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;

/// Passes a protobuf response to a scanner.
public abstract class ScanningHandler extends ExcerptHandler {
    private final MessageScanner scanner;

    protected ScanningHandler(MessageScanner scanner) {
        super(0);
        this.scanner = scanner;
    }

    @Override
    public void part(ByteBuf piece) {
        super.part(piece);
        scanner.read(piece);
    }

    public final MessageScanner scanner() {
        return scanner;
    }
}
