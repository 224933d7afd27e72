package io.leme.gateway.http.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaxConnectionsTest {
    @ParameterizedTest
    @CsvSource({"1024, 512", "1048576, 2048"})
    void connectionsAreBoundedByMemoryAndByDescriptors(long descriptors, int expected) {
        assertThat(ArmeriaServer.maxConnections(64 << 20, descriptors)).isEqualTo(expected);
    }
}
