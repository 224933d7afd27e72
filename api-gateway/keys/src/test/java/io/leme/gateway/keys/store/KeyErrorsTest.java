package io.leme.gateway.keys.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import org.junit.jupiter.api.Test;

class KeyErrorsTest {
    @Test
    void anUnreachableStoreIsNotNamed() {
        var refused = unavailable("member-1:2379 refuses connections");

        assertThat(KeyErrors.status(refused)).hasMessage("the store is not available");
        assertThat(KeyErrors.shown(refused).is(ErrorReason.NO_LEADER)).isTrue();
    }

    @Test
    void aStoreWithoutALeaderSaysSo() {
        assertThat(KeyErrors.status(unavailable(ErrorReason.NO_LEADER.text())))
                .hasMessage("no leader");
    }

    @Test
    void aFullStoreHasWrittenNothing() {
        var full =
                new StoreException(
                        ErrorFamily.UNKNOWN_OUTCOME,
                        ErrorCode.RESOURCE_EXHAUSTED,
                        ErrorReason.NO_SPACE.text());

        assertThat(KeyErrors.status(full).status().code()).isEqualTo(429);
        assertThat(KeyErrors.status(full)).hasMessage("database space exceeded");
    }

    private static StoreException unavailable(String text) {
        return new StoreException(ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, text);
    }
}
