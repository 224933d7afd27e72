package io.leme.gateway.node.stream.shell;

import java.io.ByteArrayOutputStream;

/// Collects the output for a file or a pipe, up to the space of a container.
final class BoundedBuffer extends ByteArrayOutputStream {
    /// Room for a tar archive of all files of a container.
    private static final int MAX_BYTES = WrittenFiles.MAX_CONTAINER_BYTES * 5 / 4;

    @Override
    public synchronized void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (length > MAX_BYTES - count) {
            throw CommandFailure.noSpace();
        }
        super.write(bytes, offset, length);
    }
}
