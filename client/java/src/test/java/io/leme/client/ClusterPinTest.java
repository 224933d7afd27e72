package io.leme.client;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.config.Endpoint;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A client that has written to the first of its three endpoints.
final class ClusterPinTest {
    private static final ByteSequence A = ByteSequence.utf8("a");

    private final List<FakeEtcd> members = new ArrayList<>();
    private final AtomicInteger failedAttempts = new AtomicInteger();
    private LemeClient client;

    @BeforeEach
    void start() throws IOException {
        for (int i = 0; i < 3; i++) {
            members.add(FakeEtcd.start(new FakeStore()));
        }
        client =
                LemeClient.builder()
                        .endpoints(members.stream().map(FakeEtcd::endpoint).toArray(String[]::new))
                        .requestTimeout(Duration.ofMinutes(4))
                        .observer((method, endpoint) ->
                                code -> failedAttempts.addAndGet(code == null ? 0 : 1))
                        .build();
        client.kv().put(A, A);
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        for (FakeEtcd member : members) {
            member.close();
        }
    }

    @Test
    void aMemberOfAnotherClusterGetsNothingEvenIfNoOtherIsUp() throws Exception {
        FakeEtcd other = members.get(1);
        other.restartIn(2);
        members.get(0).kill();
        members.get(2).kill();

        var watcher = client.watches().watch(KeyRange.single(A), event -> {});
        var read = client.kv().rangeAsync(KeyRange.single(A), RangeOptions.standard());
        eventually(() -> failedAttempts.get() >= 12 || read.isDone());
        members.get(0).start();

        assertThat(read.join().kvs()).hasSize(1);
        assertThat(watcher.created().join()).isEqualTo(2);
        assertThat(other.faults().requestCount()).isZero();
    }

    @Test
    void aMemberThatComesBackInAnotherClusterGetsOnlyCallsThatNameIt() throws Exception {
        members.get(0).restartIn(2);
        Endpoint changed = Endpoint.parse(members.get(0).endpoint());
        eventually(() -> client.maintenance().health(changed).healthy());

        for (int i = 0; i < 6; i++) {
            client.kv().put(A, A);
        }

        assertThat(client.maintenance().status(changed).identity().revision()).isEqualTo(2);
    }

    @Test
    void aClusterThatIsRestoredBehindMostAddressesIsUsed() throws Exception {
        members.get(2).kill();
        members.get(0).restartIn(2);
        members.get(1).restartIn(2);

        assertThat(client.kv().get(A).revision()).isPositive();
    }

    @Test
    void aMemberThatDoesNotNameItsClusterIsUsed() throws Exception {
        members.get(0).kill();
        members.get(1).restartIn(0);
        members.get(2).kill();

        assertThat(client.kv().get(A).kvs()).isEmpty();
    }
}
