package io.leme.gateway.keys.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CleanupTest {
    @Test
    void goesOnInTheBackgroundUntilTheStoreIsBack() throws Exception {
        var failures = List.of(ErrorFamily.NOT_NOW, ErrorFamily.UNKNOWN_OUTCOME).iterator();
        var done = new CountDownLatch(1);

        Cleanup.untilDone(
                "revoke",
                () -> {
                    if (failures.hasNext()) {
                        throw new StoreException(
                                failures.next(), ErrorCode.UNAVAILABLE, "etcdserver: no leader");
                    }
                    done.countDown();
                });

        assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
    }
}
