package io.leme.store.rpc.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.leme.store.rpc.telemetry.CallMetrics.ClientVersions;
import io.leme.store.telemetry.Labels;
import java.util.HashMap;
import java.util.Map;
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

        Map<Labels, Number> totals = new HashMap<>();
        versions.addTo(totals);
        assertThat(totals)
                .containsOnlyKeys(Labels.of("type", "unary").and("client_api_version", "other"));
    }
}
