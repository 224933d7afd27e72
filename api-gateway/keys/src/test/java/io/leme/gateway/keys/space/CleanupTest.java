package io.leme.gateway.keys.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CleanupTest {
    @Test
    void goesOnInTheBackgroundUntilTheStoreIsBack() throws Exception {
        var failures = List.of(ErrorFamily.NOT_NOW, ErrorFamily.UNKNOWN_OUTCOME).iterator();
        var done = new CountDownLatch(1);

        new Cleanup()
                .untilDone(
                        "revoke",
                        () -> {
                            if (failures.hasNext()) {
                                throw new StoreException(
                                        failures.next(),
                                        ErrorCode.UNAVAILABLE,
                                        "etcdserver: no leader");
                            }
                            done.countDown();
                        });

        assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void allThatWaitsSharesOneThread() throws Exception {
        var cleanup = new Cleanup();
        var storeIsBack = new AtomicBoolean();
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        var done = new CountDownLatch(100);
        for (int i = 0; i < 100; i++) {
            cleanup.untilDone(
                    "leave",
                    () -> {
                        if (!storeIsBack.get()) {
                            throw new StoreException(
                                    ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "away");
                        }
                        threads.add(Thread.currentThread());
                        done.countDown();
                    });
        }

        storeIsBack.set(true);

        done.await();
        assertThat(threads).hasSize(1);
    }
}
