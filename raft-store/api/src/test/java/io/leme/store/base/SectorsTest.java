package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class SectorsTest {
    private static final int FILE_BYTES = 200_000;
    private static final int BAD_PAGE = 25 * 4096;

    private int failuresLeft;

    @Test
    void aSectorThatKeepsFailingEndsTheReadablePart() throws IOException {
        failuresLeft = Integer.MAX_VALUE;

        assertThat(Sectors.readableBytes(this::read, 0, FILE_BYTES)).isEqualTo(BAD_PAGE);
    }

    @Test
    void aReadThatFailsOnceIsNoDamage() throws IOException {
        failuresLeft = 1;

        assertThat(Sectors.readableBytes(this::read, 0, FILE_BYTES)).isEqualTo(FILE_BYTES);
    }

    private int read(ByteBuffer target, long position) throws IOException {
        if (position <= BAD_PAGE
                && BAD_PAGE < position + target.remaining()
                && failuresLeft-- > 0) {
            throw new IOException("Input/output error");
        }
        return target.remaining();
    }
}
