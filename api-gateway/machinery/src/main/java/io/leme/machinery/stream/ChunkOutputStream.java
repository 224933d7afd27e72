package io.leme.machinery.stream;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/// Hands what is written to a receiver, in chunks of a bounded size.
public final class ChunkOutputStream extends OutputStream {
    private static final int MAX_CHUNK_BYTES = 32 * 1024;

    private final Receiver receiver;

    /// Takes a chunk, which is not empty, and may keep it.
    @FunctionalInterface
    public interface Receiver {
        void accept(byte[] chunk) throws IOException;
    }

    public ChunkOutputStream(Receiver receiver) {
        this.receiver = receiver;
    }

    @Override
    public void write(int value) throws IOException {
        receiver.accept(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int end = offset + length;
        for (int at = offset; at < end; at += MAX_CHUNK_BYTES) {
            receiver.accept(Arrays.copyOfRange(bytes, at, Math.min(end, at + MAX_CHUNK_BYTES)));
        }
    }
}
