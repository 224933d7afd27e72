package io.leme.store.rpc.kv;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.BytePool;
import io.leme.store.base.Bytes;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.kv.RangeHandler.MeteredKeys;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeteredKeysTest {
    private static final int LIMIT = 2 << 20;

    private final BytePool pool = new BytePool(LIMIT);

    @ParameterizedTest
    @CsvSource({"1000000, 0", "1000, 4000", "2, 1500000"})
    void aRangeAboveTheLimitIsRefused(int keys, int valueBytes) {
        assertThatThrownBy(() -> read(keys, valueBytes))
                .hasMessage(StoreError.NO_ROOM_FOR_ANSWER.text());
    }

    @Test
    void rangesShareTheLimitButOneKeyAlwaysPasses() {
        try (var _ = read(2, 1_000_000)) {
            assertThatThrownBy(() -> read(2, 500_000))
                    .hasMessage(StoreError.NO_ROOM_FOR_ANSWER.text());
            read(1, 2 * LIMIT).close();
        }
        read(2, 500_000).close();
    }

    private BytePool.Claim read(int keys, int valueBytes) {
        BytePool.Claim claim = pool.newShare().newClaim();
        var metered = new MeteredKeys((_, _, _, _, _, _) -> {}, claim, LIMIT);
        ByteBuffer value = ByteBuffer.allocate(valueBytes);
        for (int i = 0; i < keys; i++) {
            metered.take(Bytes.EMPTY, value, 1, 1, 1, 0);
        }
        return claim;
    }
}
