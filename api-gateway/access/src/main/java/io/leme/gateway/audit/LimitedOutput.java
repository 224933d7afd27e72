package io.leme.gateway.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/// Collects bytes, and fails with an `IOException` when they exceed a limit.
final class LimitedOutput extends OutputStream {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final long maxBytes;

    LimitedOutput(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void write(int next) throws IOException {
        requireRoom(1);
        bytes.write(next);
    }

    @Override
    public void write(byte[] more, int offset, int length) throws IOException {
        requireRoom(length);
        bytes.write(more, offset, length);
    }

    private void requireRoom(int length) throws IOException {
        if (length > maxBytes - bytes.size()) {
            throw new IOException("more than " + maxBytes + " bytes");
        }
    }

    byte[] toByteArray() {
        return bytes.toByteArray();
    }
}
