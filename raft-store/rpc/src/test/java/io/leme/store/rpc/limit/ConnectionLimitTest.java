package io.leme.store.rpc.limit;

import static io.leme.store.rpc.limit.ConnectionAccount.STEP_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.StoreBudget;
import io.leme.store.base.Usage;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A limit of one connection, which is taken.
class ConnectionLimitTest {
    private final ConnectionLimit limit = new ConnectionLimit(1, 30 * STEP_BYTES);
    private final EmbeddedChannel first = new EmbeddedChannel();
    private final ConnectionAccount admitted = limit.open(first);

    @ParameterizedTest
    @CsvSource({
        "/health?serializable=true, true",
        "/livez, true",
        "/readyz/linearizable_read, true",
        "/metrics, true",
        "/grpc.health.v1.Health/Check, true",
        "/grpc.health.v1.Health/Watch, false",
        "/etcdserverpb.KV/Range, false",
        "/v3/watch?/health, false",
        "/livez/../v3/watch, false"
    })
    void aSurplusConnectionServesHealthChecks(String target, boolean served) {
        assertThat(limit.open(new EmbeddedChannel()).serves(target)).isEqualTo(served);
        assertThat(admitted.serves(target)).isTrue();
        assertThat(limit.connections()).isEqualTo(new Usage(1, 1, 1));
    }

    @Test
    void aSurplusConnectionEndsUnlessItGetsRoom() {
        var lucky = new EmbeddedChannel();
        var other = new EmbeddedChannel();
        ConnectionAccount account = limit.open(lucky);
        var _ = limit.open(other);
        var _ = first.close();
        assertThat(account.serves("/v3/watch")).isTrue();

        for (EmbeddedChannel connection : List.of(lucky, other)) {
            connection.advanceTimeBy(
                    ConnectionLimit.SURPLUS_LIFETIME.toMillis(), TimeUnit.MILLISECONDS);
            connection.runPendingTasks();
        }

        assertThat(lucky.isOpen()).isTrue();
        assertThat(other.isOpen()).isFalse();
        assertThat(limit.connections().used()).isOne();
    }

    @Test
    void theOldestSurplusConnectionsMakeRoomForNewOnes() {
        var flood =
                Stream.generate(EmbeddedChannel::new)
                        .limit(ConnectionLimit.MAX_SURPLUS + 2)
                        .toList();
        flood.forEach(EmbeddedChannel::freezeTime);
        flood.forEach(limit::open);

        assertThat(flood)
                .filteredOn(connection -> !connection.isOpen())
                .isEqualTo(flood.subList(0, 2));
        assertThat(first.isOpen()).isTrue();
    }

    @Test
    void oneConnectionLeavesBytesToOthersAndEachHasAFew() {
        int taken = 0;
        while (admitted.tryAdd(STEP_BYTES)) {
            taken++;
        }
        assertThat(taken).isEqualTo(21);

        assertThat(limit.open(new EmbeddedChannel()).tryAdd(11L * STEP_BYTES)).isTrue();
        ConnectionAccount last = limit.open(new EmbeddedChannel());
        assertThat(last.tryAdd(STEP_BYTES)).isTrue();
        assertThat(last.tryAdd(1)).isFalse();
    }

    @Test
    void bytesReturnWithTheirStreamsOrTheirConnection() {
        assertThat(admitted.tryAdd(10L * STEP_BYTES)).isTrue();
        admitted.remove(8L * STEP_BYTES);
        assertThat(limit.streamBytes().used()).isEqualTo(2L * STEP_BYTES);

        var _ = first.close();
        admitted.remove(2L * STEP_BYTES);
        assertThat(limit.streamBytes().used()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "960, 1048576, 12288",
        "960, 4096, 3584",
        "960, 1024, 512",
        "960, 256, 32",
        "42, 65536, 1024"
    })
    void theLimitFollowsTheBudgetAndTheFileDescriptors(
            long megabytes, long files, long connections) {
        assertThat(
                        ConnectionLimit.of(new StoreBudget(megabytes << 20, false), files)
                                .connections()
                                .limit())
                .isEqualTo(connections);
    }
}
