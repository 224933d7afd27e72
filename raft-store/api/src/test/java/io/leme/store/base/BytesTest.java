package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BytesTest {
    /// The one that is known without a secret.
    @Test
    void nobodyForeseesAHash() {
        assertThat(Bytes.EMPTY.longHash()).isNotZero();
    }
}
