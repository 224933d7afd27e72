package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.Put;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlushBackpressureTest {
    private static final int VALUE_BYTES = 1 << 20;

    @Test
    void aBurstLeavesNoMoreToReplayThanTheLimit(@TempDir Path root) {
        try (var state = new StateUnderTest(root, BackendKind.ROCKSDB.factory())) {
            Applier applier = state.applier();
            applier.limitUnflushed(5L * VALUE_BYTES);

            for (int i = 0; i < 8; i++) {
                state.apply(largePut("k" + i));

                assertThat(applier.applied().index() - applier.durable().index())
                        .isLessThanOrEqualTo(5);
            }
        }
    }

    private static Put largePut(String key) {
        return new Put(Bytes.utf8(key), Bytes.wrap(new byte[VALUE_BYTES]), 0, false, false, false);
    }
}
