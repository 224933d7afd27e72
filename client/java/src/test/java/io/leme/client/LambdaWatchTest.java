package io.leme.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LambdaWatchTest extends WatcherTestBase {
    @Test
    void theFunctionReceivesEachEventOfARevision() throws Exception {
        client.watches().watch(ALL_A.keys(), seen::onEvent).created().get();

        store.put("a1", "1", "b", "2", "a2", "3");

        assertThat(seen.next(2)).containsExactly("put a1=1@2", "put a2=3@2");
    }

    @Test
    void aCompactionIsAnError() throws Exception {
        store.compact(store.put("a", "1"));
        var error = new CompletableFuture<StoreException>();

        client.watches().watch(ALL_A.withStartRevision(1), seen::onEvent, error::complete);

        assertThat(error.get().reason()).isEqualTo(ErrorReason.COMPACTED);
    }
}
