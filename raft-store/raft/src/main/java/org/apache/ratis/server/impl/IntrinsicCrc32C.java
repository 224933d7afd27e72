package org.apache.ratis.server.impl;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.ratis.util.PureJavaCrc32C;
import org.jspecify.annotations.Nullable;

/// The checksum of log entries, computed by the processor's CRC-32C instructions.
///
/// Ratis computes it in Java, which takes a tenth of the time that callers wait for the disk. Only
/// the two kinds of updates that the log uses are replaced: whole arrays and buffers.
///
/// Test: `IntrinsicCrc32CTest`.
///
/// Threads: the one that writes the log.
final class IntrinsicCrc32C extends PureJavaCrc32C {
    private final CRC32C crc;
    private @Nullable Object segment;

    IntrinsicCrc32C() {
        // Before the constructor of the superclass, which calls reset.
        crc = new CRC32C();
        super();
    }

    /// Replaces the checksum of the open segment, unless that has been done.
    void useIn(Object open) {
        if (!open.equals(segment)) {
            RatisInternals.SEGMENT_CHECKSUM.set(open, this);
            segment = open;
        }
    }

    @Override
    public long getValue() {
        return crc.getValue();
    }

    @Override
    public void reset() {
        crc.reset();
    }

    @Override
    public void update(byte[] bytes, int from, int length) {
        crc.update(bytes, from, length);
    }

    @Override
    public void update(ByteBuffer bytes) {
        crc.update(bytes);
    }
}
