package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedLeasesTest {
    private final List<Long> granted = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();

    @Test
    void keysShareALeaseThatOutlastsTheLastOfThem() {
        SharedLeases leases = leases(Duration.ofHours(1));
        assertThat(leases.next()).isEqualTo(1);
        nanos.set(TimeUnit.SECONDS.toNanos(59));
        assertThat(leases.next()).isEqualTo(1);
        nanos.set(TimeUnit.SECONDS.toNanos(60));
        assertThat(leases.next()).isEqualTo(2);
        assertThat(granted).containsExactly(3660L, 3660L);
    }

    @Test
    void aShortLifeIsExtendedByATwentiethAtMost() {
        leases(Duration.ofSeconds(100)).next();
        assertThat(granted).containsExactly(105L);
    }

    @Test
    void aLeaseHasALimitedNumberOfKeys() {
        SharedLeases leases = leases(Duration.ofHours(1));
        for (int i = 0; i < SharedLeases.MAX_KEYS; i++) {
            assertThat(leases.next()).isEqualTo(1);
        }
        assertThat(leases.next()).isEqualTo(2);
    }

    @Test
    void aLostLeaseIsReplacedOnce() {
        SharedLeases leases = leases(Duration.ofHours(1));
        long lost = leases.next();
        leases.forget(lost);
        assertThat(leases.next()).isEqualTo(2);
        leases.forget(lost);
        assertThat(leases.next()).isEqualTo(2);
    }

    private SharedLeases leases(Duration ttl) {
        return new SharedLeases(
                seconds -> {
                    granted.add(seconds);
                    return granted.size();
                },
                nanos::get,
                ttl,
                Duration.ofMinutes(1));
    }
}
