package io.leme.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.Watcher;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Watch listeners that are slow, throw exceptions, or close their watcher.
class ListenerTest extends WatcherTestBase {
    @Test
    void closeDropsPendingEvents() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch hold = new CountDownLatch(1);
        AtomicInteger received = new AtomicInteger();
        Watcher watcher =
                client.watches()
                        .watch(
                                ALL_A,
                                onEvents(batch -> {
                                    received.incrementAndGet();
                                    entered.countDown();
                                    awaitQuietly(hold);
                                }));
        watcher.created().get();
        watch(ALL_A);
        store.put("a", "1");
        store.put("a", "2");
        assertThat(seen.next(2)).containsExactly("put a=1@2", "put a=2@3");
        entered.await();

        watcher.close();
        hold.countDown();
        store.put("a", "3");

        assertThat(seen.next()).isEqualTo("put a=3@4");
        client.close();
        assertThat(seen.next()).isEqualTo("closed");
        assertThat(received).hasValue(1);
    }

    @Test
    @Tag("slow")
    void aSlowListenerPausesTheServerAndMissesNoEvent() throws Exception {
        String value = "x".repeat(10_000);
        for (int i = 0; i < 2_000; i++) {
            store.put("a", value);
        }
        CountDownLatch hold = new CountDownLatch(1);
        AtomicInteger received = new AtomicInteger();
        try (LemeClient narrow =
                LemeClient.builder().endpoints(etcd.endpoint()).watchBufferBytes(100_000).build()) {
            Watcher watcher =
                    narrow.watches()
                            .watch(
                                    ALL_A.withStartRevision(2),
                                    onEvents(batch -> {
                                        awaitQuietly(hold);
                                        received.addAndGet(batch.events().size());
                                    }));
            watcher.created().get();

            // The flow control window is 1 MiB, so about 120 of the 2000 responses can be in
            // flight.
            assertThat(stableValue(etcd.watch()::sentResponses)).isLessThan(500);
            narrow.kv().put(ByteSequence.utf8("b"), ByteSequence.utf8("still served"));
            assertThat(received).hasValue(0);

            hold.countDown();
            assertEventually(() -> assertThat(received).hasValue(2_000));
        }
    }

    @Test
    void blockedListenersDoNotDelayRequests() throws Exception {
        CountDownLatch hold = new CountDownLatch(1);
        CountDownLatch waiting = new CountDownLatch(20);
        for (int i = 0; i < 20; i++) {
            client.watches()
                    .watch(
                            ALL_A,
                            onEvents(batch -> {
                                waiting.countDown();
                                awaitQuietly(hold);
                            }))
                    .created()
                    .get();
        }
        store.put("a", "1");
        waiting.await();

        assertThat(client.kv().get(ByteSequence.utf8("a")).kvs()).hasSize(1);
        hold.countDown();
    }

    @Test
    void aListenerMayCloseItsWatcherOnTheNetworkThread() throws Exception {
        AtomicReference<Watcher> itself = new AtomicReference<>();
        CompletableFuture<Long> received = new CompletableFuture<>();
        try (LemeClient direct =
                LemeClient.builder().endpoints(etcd.endpoint()).executor(Runnable::run).build()) {
            itself.set(
                    direct.watches()
                            .watch(
                                    ALL_A,
                                    onEvents(batch -> {
                                        itself.get().close();
                                        received.complete(batch.revision());
                                    })));
            itself.get().created().get();

            store.put("a", "1");
            store.put("a", "2");

            assertThat(received.get()).isEqualTo(2);
            assertEventually(() -> assertThat(etcd.watch().openStreams()).isZero());
        }
    }

    @Test
    void aThrowingListenerEndsOnlyItsOwnWatcher() throws Exception {
        watch(ALL_A);
        AtomicReference<StoreException> error = new AtomicReference<>();
        CountDownLatch closed = new CountDownLatch(1);
        client.watches().watch(ALL_A, new ThrowingListener(error, closed)).created().get();

        store.put("a", "1");
        closed.await();
        store.put("a", "2");

        assertThat(error.get()).hasRootCauseMessage("thrown by the listener");
        assertThat(seen.next(2)).containsExactly("put a=1@2", "put a=2@3");
    }

    /// Throws an exception at the first event.
    private record ThrowingListener(AtomicReference<StoreException> error, CountDownLatch closed)
            implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {
            throw new IllegalStateException("thrown by the listener");
        }

        @Override
        public void onCompacted(long compactRevision) {}

        @Override
        public void onError(StoreException failure) {
            error.set(failure);
        }

        @Override
        public void onClosed() {
            closed.countDown();
        }
    }

    /// Waits until the number is at least 10 and has not changed for 60 reads.
    private static int stableValue(IntSupplier number) {
        int[] last = {-1};
        int[] unchangedReads = {0};
        assertEventually(() -> {
            int now = number.getAsInt();
            unchangedReads[0] = now == last[0] ? unchangedReads[0] + 1 : 0;
            last[0] = now;
            assertThat(unchangedReads[0]).isGreaterThan(60);
            assertThat(now).isGreaterThanOrEqualTo(10);
        });
        return last[0];
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}
