package io.leme.store.conformance.jetcd;

import static io.leme.store.conformance.jetcd.Endpoints.bytes;
import static io.leme.store.conformance.jetcd.Endpoints.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lease;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.grpc.stub.StreamObserver;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.store.conformance.process.Cluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Leases: grant, renew, look at, revoke, expire.
abstract class WithLeases {

    /// Renewals come three times in this time, and may be late for two thirds of it.
    private static final long RENEWED_SECONDS = 6;

    private static final LeaseOption WITH_KEYS = LeaseOption.builder().withAttachedKeys().build();

    private final Client client;
    private final Lease leases;

    WithLeases(Cluster cluster) {
        client = Client.builder().endpoints(Endpoints.of(cluster)).build();
        leases = client.getLeaseClient();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aLeaseTellsItsTimeAndItsKeysAndTakesThemAlong() {
        var granted = join(leases.grant(600));
        put("leased", granted.getID());

        var alive = join(leases.timeToLive(granted.getID(), WITH_KEYS));
        assertThat(alive.getGrantedTTL()).isEqualTo(600);
        assertThat(alive.getTTL()).isBetween(1L, 600L);
        assertThat(alive.getKeys()).containsExactly(bytes("leased"));
        assertThat(join(leases.keepAliveOnce(granted.getID())).getTTL()).isEqualTo(600);

        join(leases.revoke(granted.getID()));
        assertThat(count("leased")).isZero();
        assertThat(join(leases.timeToLive(granted.getID(), WITH_KEYS)).getTTL()).isEqualTo(-1);
        assertThatThrownBy(() -> join(leases.revoke(granted.getID())))
                .hasMessageContaining("requested lease not found");
    }

    @Test
    void aLeaseThatNobodyRenewsExpiresAndALongerOneDoesNot() {
        put("lasts", join(leases.grant(600)).getID());
        var granted = join(leases.grant(2));
        put("expires", granted.getID());

        Eventually.eventually(
                expiry(granted.getTTL()), "the key is gone", () -> count("expires") == 0);

        assertThat(count("lasts")).isEqualTo(1);
    }

    /// Allows for one election, after which a lease has its whole time again.
    private static Duration expiry(long ttlSeconds) {
        return Promised.seconds(2 * ttlSeconds);
    }

    /// It outlives one that was granted after it for as long.
    @Test
    void aRenewedLeaseOutlivesItsTime() {
        var granted = join(leases.grant(RENEWED_SECONDS));
        put("renewed", granted.getID());
        var renewals = new AtomicInteger();
        var failure = new CompletableFuture<Throwable>();
        try (var renewing = leases.keepAlive(granted.getID(), observer(renewals, failure))) {
            put("not renewed", join(leases.grant(RENEWED_SECONDS)).getID());
            Eventually.eventually(
                    expiry(RENEWED_SECONDS), "the other is gone", () -> count("not renewed") == 0);
            assertThat(renewals).hasPositiveValue();
            assertThat(failure).isNotDone();
            assertThat(count("renewed")).isEqualTo(1);
        }
        Eventually.eventually(
                expiry(RENEWED_SECONDS), "the key is gone", () -> count("renewed") == 0);
    }

    private static StreamObserver<LeaseKeepAliveResponse> observer(
            AtomicInteger renewals, CompletableFuture<Throwable> failure) {
        return new StreamObserver<>() {
            @Override
            public void onNext(LeaseKeepAliveResponse response) {
                renewals.incrementAndGet();
            }

            @Override
            public void onError(Throwable problem) {
                failure.complete(problem);
            }

            @Override
            public void onCompleted() {
                // The test ends the renewal; nothing is left to do.
            }
        };
    }

    private void put(String key, long lease) {
        var option = PutOption.builder().withLeaseId(lease).build();
        join(client.getKVClient().put(bytes(key), bytes("v"), option));
    }

    private long count(String key) {
        return join(client.getKVClient().get(bytes(key))).getCount();
    }
}
