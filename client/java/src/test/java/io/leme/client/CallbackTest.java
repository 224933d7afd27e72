package io.leme.client;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.leme.client.concurrency.Session;
import io.leme.client.config.Endpoint;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.PutOptions;
import io.leme.client.lease.LeaseListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Callbacks that block or throw, and the other calls of their client.
final class CallbackTest extends WatcherTestBase {
    private static final ByteSequence B = ByteSequence.utf8("b");
    private static final Executor BUSY = task -> {};

    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void releaseCallbacks() {
        release.complete(null);
    }

    @Test
    void anyNumberOfDependentStagesMayBlockAndPut() throws Exception {
        int count = Runtime.getRuntime().availableProcessors() + 16;
        var blocked = new CountDownLatch(count);
        Thread caller = Thread.currentThread();
        while (blocked.getCount() > 0) {
            var entered = new CompletableFuture<Void>();
            var _ =
                    client.kv()
                            .putAsync(B, B, PutOptions.standard())
                            .thenRun(() -> {
                                boolean onClientThread = !caller.equals(Thread.currentThread());
                                if (onClientThread) {
                                    client.kv().put(B, B);
                                    blocked.countDown();
                                }
                                entered.complete(null);
                                if (onClientThread) {
                                    release.join();
                                }
                            });
            entered.get();
        }

        assertThat(client.kv().put(B, B).revision()).isEqualTo(store.revision());
    }

    @Test
    void waitingNeedsNoThreadOfTheCallersExecutor() {
        connect(builder -> builder.executor(BUSY));

        assertThat(client.kv().put(B, B).revision()).isEqualTo(2);
        assertThat(client.kv().putAsync(B, B, PutOptions.standard()).join().revision())
                .isEqualTo(3);
        assertThat(client.leases().grant(5).ttlSeconds()).isEqualTo(5);
        assertThat(client.maintenance().health(Endpoint.parse(etcd.endpoint())).healthy()).isTrue();
        assertThat(client.watches().watch(ALL_A, seen).created().join()).isEqualTo(3);
        assertThatThrownBy(() -> client.auth().enable()).hasMessageContaining("UNIMPLEMENTED");
        assertThatThrownBy(() -> client.cluster().moveLeader(1))
                .hasMessageContaining("UNIMPLEMENTED");
    }

    @Test
    void aFutureThatNobodyWaitsForCompletesOnTheCallersExecutor() throws Exception {
        var tasks = new LinkedBlockingQueue<Runnable>();
        connect(builder -> builder.executor(tasks::add));

        var put = client.kv().putAsync(B, B, PutOptions.standard());
        Runnable completion = tasks.take();

        assertThat(put).isNotDone();
        completion.run();
        assertThat(put).isCompleted();
    }

    @Test
    void waitingOnANetworkThreadFailsAtOnce() throws Exception {
        connect(builder -> builder.executor(Runnable::run));
        Session session = Session.open(client, 600);
        var failures = new CompletableFuture<List<Throwable>>();
        client.watches()
                .watch(
                        ALL_A,
                        onEvents(batch ->
                                failures.complete(
                                        List.of(
                                                catchThrowable(() -> client.kv().put(B, B)),
                                                catchThrowable(
                                                        () -> session.lock("l").acquire())))))
                .created()
                .get();

        store.put("a", "1");

        assertThat(failures.get())
                .allSatisfy(each -> assertThat(each).hasMessageContaining("must not wait"));
        assertThat(client.kv().get(ByteSequence.utf8("a")).kvs()).hasSize(1);
    }

    @Test
    @Tag("slow")
    void aCallEndsByItsDeadlineWhileACallbackBlocksTheNetworkThread() throws Exception {
        connect(builder -> builder.executor(Runnable::run).requestTimeout(Duration.ofMillis(100)));
        var entered = new CompletableFuture<Void>();
        client.watches()
                .watch(
                        ALL_A,
                        onEvents(batch -> {
                            entered.complete(null);
                            release.join();
                        }))
                .created()
                .get();
        store.put("a", "1");
        entered.get();

        StoreException failure =
                catchThrowableOfType(StoreException.class, () -> client.kv().put(B, B));
        release.complete(null);

        assertThat(failure.code()).isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
        assertThat(failure.family()).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
    }

    @Test
    void aThrowingObserverBreaksNoCall() throws Exception {
        connect(builder ->
                builder.observer((method, endpoint) -> {
                    if (method.endsWith("Watch")) {
                        throw new IllegalStateException("at the start");
                    }
                    return code -> {
                        throw new AssertionError("at the end");
                    };
                }));
        watch(ALL_A);

        client.kv().put(ByteSequence.utf8("a"), B);

        assertThat(seen.next()).isEqualTo("put a=b@2");
    }

    @Test
    void aLeaseListenerThatThrewAnErrorIsToldOfTheLoss() throws Exception {
        var renewed = new CompletableFuture<Void>();
        var lost = new CompletableFuture<StoreException>();
        client.leases()
                .keepAlive(
                        7,
                        new LeaseListener() {
                            @Override
                            public void onRenewed(long ttlSeconds) {
                                renewed.complete(null);
                                throw new AssertionError("thrown by the listener");
                            }

                            @Override
                            public void onLost(StoreException cause) {
                                lost.complete(cause);
                            }
                        });
        renewed.get();

        etcd.lease().ttl(0);
        clock.skipSeconds(200);

        assertThat(lost.get().code()).isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void aBlockedListenerHoldsUpNoOtherWatcherAndMissesNothing() throws Exception {
        connect(builder -> builder.watchBufferBytes(1));
        var slow = new RecordedWatch();
        client.watches()
                .watch(
                        ALL_A,
                        onEvents(batch -> {
                            release.join();
                            slow.onEvents(batch);
                        }))
                .created()
                .get();
        List<String> all = new ArrayList<>(List.of("put a=1@" + store.put("a", "1")));
        eventually(() -> etcd.watch().sentResponses() == 1);
        watch(ALL_A);

        for (int i = 0; i < 50; i++) {
            all.add("put a=1@" + store.put("a", "1"));
            assertThat(seen.next()).isEqualTo(all.get(i + 1));
        }
        assertThat(etcd.watch().cancelled()).as("the slow one is held back").contains(1L);

        release.complete(null);
        assertThat(slow.next(all.size())).isEqualTo(all);
    }

    private void connect(UnaryOperator<LemeClientBuilder> settings) {
        client.close();
        var builder =
                LemeClient.builder().endpoints(etcd.endpoint()).requestTimeout(Duration.ofHours(1));
        client = settings.apply(builder).build();
    }
}
