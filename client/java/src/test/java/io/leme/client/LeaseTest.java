package io.leme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.fake.RecordedLease;
import org.junit.jupiter.api.Test;

/// Lease renewals against a server that drops streams, forgets leases or stops responding.
class LeaseTest extends ClientTestBase {
    private final RecordedLease listener = new RecordedLease();

    @Test
    void aLeaseIsRenewedRepeatedly() throws Exception {
        client.leases().keepAlive(7, listener);

        for (int i = 0; i < 3; i++) {
            assertThat(listener.next()).isEqualTo("renewed 600");
            clock.skipSeconds(200);
        }
        assertThat(etcd.lease().streams()).isEqualTo(1);
    }

    @Test
    void leasesShareOneStream() throws Exception {
        RecordedLease other = new RecordedLease();
        client.leases().keepAlive(7, listener);
        client.leases().keepAlive(8, other);

        assertThat(listener.next()).isEqualTo("renewed 600");
        assertThat(other.next()).isEqualTo("renewed 600");
        assertThat(etcd.lease().streams()).isEqualTo(1);
    }

    @Test
    void renewalsSurviveABrokenStream() throws Exception {
        client.leases().keepAlive(7, listener);
        assertThat(listener.next()).isEqualTo("renewed 600");

        etcd.lease().drop(Status.UNAVAILABLE.withDescription("etcdserver: no leader"));

        assertThat(listener.next()).isEqualTo("renewed 600");
        assertThat(etcd.lease().streams()).isEqualTo(2);
    }

    @Test
    void aLeaseUnknownToTheServerIsLost() throws Exception {
        client.leases().keepAlive(7, listener);
        assertThat(listener.next()).isEqualTo("renewed 600");

        etcd.lease().ttl(0);
        clock.skipSeconds(200);

        assertThat(listener.nextAfterRenewals()).isEqualTo("lost NOT_FOUND");
    }

    @Test
    void aLeaseWithoutResponsesIsLostAfterItsTimeToLive() throws Exception {
        client.leases().keepAlive(7, listener);
        assertThat(listener.next()).isEqualTo("renewed 600");

        etcd.lease().stopResponding();
        clock.skipSeconds(600);

        assertThat(listener.nextAfterRenewals()).isEqualTo("lost DEADLINE_EXCEEDED");
    }

    @Test
    void leasesAreLostWhenTheStreamIsRefused() throws Exception {
        client.leases().keepAlive(7, listener);
        assertThat(listener.next()).isEqualTo("renewed 600");

        etcd.lease().drop(Status.PERMISSION_DENIED);

        assertThat(listener.next()).isEqualTo("lost PERMISSION_DENIED");
    }

    @Test
    void leasesAreLostWhenTheClientIsClosed() throws Exception {
        client.leases().keepAlive(7, listener);

        client.close();

        assertThat(listener.nextAfterRenewals()).isEqualTo("lost CANCELLED");
    }

    @Test
    void keepAliveOnceReturnsTheTimeToLive() {
        etcd.lease().ttl(5);
        assertThat(client.leases().keepAliveOnce(7)).isEqualTo(5);

        etcd.lease().ttl(0);
        assertThatThrownBy(() -> client.leases().keepAliveOnce(7))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure ->
                                assertThat(failure.reason())
                                        .isEqualTo(ErrorReason.LEASE_NOT_FOUND));
    }

    @Test
    void aGrantIsNotRetriedWhenItsResponseIsLost() {
        etcd.faults().loseResponses(true);

        assertThatThrownBy(() -> client.leases().grant(5)).isInstanceOf(StoreException.class);

        assertThat(etcd.faults().requestCount()).isEqualTo(1);
    }
}
