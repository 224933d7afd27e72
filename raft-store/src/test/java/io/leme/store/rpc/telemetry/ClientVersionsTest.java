package io.leme.store.rpc.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.leme.store.telemetry.Labels;
import org.junit.jupiter.api.Test;

class ClientVersionsTest {
    @Test
    void aLongVersionIsNotKept() {
        var metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER),
                "9".repeat(1000));
        var versions = new ClientVersions();

        versions.count(true, metadata);

        assertThat(versions.totals())
                .containsOnlyKeys(Labels.of("type", "unary").and("client_api_version", "other"));
    }
}
