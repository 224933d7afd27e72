package io.leme.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.client.watch.WatchRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeparateConnectionsTest extends ClientTestBase {
    private static final ByteSequence KEY = ByteSequence.utf8("k");

    @ParameterizedTest
    @CsvSource({"0, 1, 1, 1", "2, 2, 3, 4"})
    void rangesAndWatchesHaveTheirOwnConnectionsOnRequest(
            int forRequests, int afterRequests, int afterRange, int afterWatch) {
        try (LemeClient separate = connect(forRequests)) {
            separate.kv().put(KEY, KEY);
            separate.kv().get(KEY);
            separate.kv().get(KEY);
            assertThat(etcd.acceptedConnections()).isEqualTo(afterRequests);

            separate.kv().range(KeyRange.prefix(KEY), RangeOptions.standard());
            assertThat(etcd.acceptedConnections()).isEqualTo(afterRange);

            AtomicInteger events = watch(separate);
            assertEventually(() -> assertThat(events).hasValue(1));
            assertThat(etcd.acceptedConnections()).isEqualTo(afterWatch);
        }
    }

    @Test
    void allTrafficGoesOnAfterARestart() throws IOException, InterruptedException {
        try (LemeClient separate = connect(2)) {
            separate.kv().put(KEY, KEY);
            AtomicInteger events = watch(separate);
            etcd.kill();
            var range = separate.kv().rangeAsync(KeyRange.prefix(KEY), RangeOptions.standard());
            etcd.start();

            assertThat(range.join().count()).isOne();
            client.kv().put(KEY, KEY);
            assertThat(separate.kv().get(KEY).count()).isOne();
            assertEventually(() -> assertThat(events).hasValue(2));
        }
    }

    private LemeClient connect(int forRequests) {
        return LemeClient.builder()
                .endpoints(etcd.endpoint())
                .requestTimeout(Duration.ofMinutes(4))
                .separateConnections(forRequests)
                .build();
    }

    private static AtomicInteger watch(LemeClient client) {
        var events = new AtomicInteger();
        client.watches()
                .watch(
                        WatchRequest.of(KeyRange.single(KEY)).withStartRevision(1),
                        event -> events.incrementAndGet(),
                        error -> events.set(-1));
        return events;
    }
}
