package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.util.PureJavaCrc32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IntrinsicCrc32CTest {
    @TempDir Path directory;

    @Test
    void itIsThatOfRatis() {
        byte[] bytes = new byte[100_003];
        new Random(7).nextBytes(bytes);
        PureJavaCrc32C slow = new PureJavaCrc32C();
        IntrinsicCrc32C quick = new IntrinsicCrc32C();

        for (int from : new int[] {0, 1, 99_990, bytes.length}) {
            slow.reset();
            slow.update(ByteBuffer.wrap(bytes).position(from));
            quick.reset();
            quick.update(ByteBuffer.wrap(bytes).position(from));
            assertThat(quick.getValue()).isEqualTo(slow.getValue());
        }
    }

    /// On the very stream that Ratis writes with: the test breaks when that changes.
    @Test
    void itTakesThePlaceOfTheSlowOne() throws IOException {
        IntrinsicCrc32C quick = new IntrinsicCrc32C();
        try (var segment =
                new SegmentedRaftLogOutputStream(
                        directory.resolve("log").toFile(),
                        false,
                        1 << 20,
                        1 << 16,
                        ByteBuffer.allocateDirect(1 << 16))) {
            quick.useIn(segment);
            assertThat(RatisInternals.SEGMENT_CHECKSUM.get(segment)).isSameAs(quick);
        }
    }
}
