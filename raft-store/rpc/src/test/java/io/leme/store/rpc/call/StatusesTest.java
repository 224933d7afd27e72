package io.leme.store.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.error.StoreError;
import org.junit.jupiter.api.Test;

class StatusesTest {
    @Test
    void everyErrorGetsTheGrpcCodeOfTheSameName() {
        for (StoreError error : StoreError.values()) {
            assertThat(Statuses.of(error).getCode().name()).isEqualTo(error.code().name());
        }
    }
}
