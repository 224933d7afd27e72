package io.leme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.concurrency.DistributedLock;
import io.leme.client.concurrency.Session;
import io.leme.client.error.StoreException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sessions and locks whose store does not answer.
@Tag("slow")
final class SessionTimeoutTest extends ClientTestBase {
    @Test
    void aSessionThatIsNeverRenewedIsLostAfterItsTimeToLive() {
        etcd.lease().stopResponding();

        CompletableFuture<Void> lost = Session.open(client, 1).lost();

        assertThat(lost).succeedsWithin(client.requestTimeout().dividedBy(60));
    }

    @Test
    void aLockIsNotTriedAgainAfterItsTimeout() {
        Duration requestTimeout = Duration.ofSeconds(3);
        client.leases().grant(1);
        try (LemeClient hurried =
                LemeClient.builder()
                        .endpoints(etcd.endpoint())
                        .requestTimeout(requestTimeout)
                        .build()) {
            DistributedLock lock = Session.open(hurried, 600).lock("l");
            etcd.faults().neverRespond(true);
            long start = System.nanoTime();

            assertThatThrownBy(() -> lock.acquire(Duration.ofMillis(100)))
                    .isInstanceOf(StoreException.class);

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isLessThan(requestTimeout.multipliedBy(2));
        }
    }
}
