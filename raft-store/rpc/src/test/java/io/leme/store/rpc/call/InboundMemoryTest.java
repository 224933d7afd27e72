package io.leme.store.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboundMemoryTest {
    @ParameterizedTest
    @CsvSource({"1000, 4194304", "10000000, 15000000", "2000000000, 2147483647"})
    void theLimitForJsonGrowsWithThatForMessages(int messageBytes, int jsonBytes) {
        assertThat(new InboundMemory(InboundMemory.Limits.standard(messageBytes)).maxJsonBytes())
                .isEqualTo(jsonBytes);
    }
}
