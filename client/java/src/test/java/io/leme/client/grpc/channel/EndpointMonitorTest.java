package io.leme.client.grpc.channel;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ConnectivityState;
import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.config.Timing;
import io.leme.client.config.UserPassword;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import io.leme.client.fake.RecordedLease;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.grpc.GrpcKv;
import io.leme.client.grpc.GrpcMaintenance;
import io.leme.client.grpc.stream.GrpcWatches;
import io.leme.client.grpc.stream.KeepAliveStream;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.watch.WatchRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The client begins on `sick`, which answers no probe and does not get the changes of `healthy`.
/// Its clock moves only when a test moves it.
class EndpointMonitorTest {
    private static final ByteSequence A = ByteSequence.utf8("a");
    private static final Duration LONG = Duration.ofDays(1);

    private final FakeStore staleStore = new FakeStore();
    private final FakeStore store = new FakeStore();
    private final AtomicLong nanos = new AtomicLong();
    private final List<String> observed = new CopyOnWriteArrayList<>();
    private FakeEtcd sick;
    private FakeEtcd healthy;
    private ClientContext context;
    private UnaryCalls calls;
    private Kv kv;

    @BeforeEach
    void start() throws IOException {
        sick = FakeEtcd.start(staleStore);
        healthy = FakeEtcd.start(store);
        sick.faults().neverRespond(true);
        healthy.probes().answer(key -> true);
        connect(EndpointPolicy.STICKY, null);
    }

    @AfterEach
    void stop() throws InterruptedException {
        context.close();
        sick.close();
        healthy.close();
    }

    @Test
    void aWaitingReadIsServedByAnotherMemberAndProbesAreNotObserved() {
        store.put("a", "1");
        var read = kv.rangeAsync(KeyRange.prefix(A), RangeOptions.standard());

        checkUntil(read::isDone);

        assertThat(read.join().kvs()).hasSize(1);
        assertThat(observed).containsExactly("etcdserverpb.KV/Range", "etcdserverpb.KV/Range");
    }

    @Test
    void aWaitingWriteEndsWithAnUnknownOutcomeAndIsNotResent() {
        var write = waitingWrite();

        checkUntil(write::isDone);

        assertThatThrownBy(write::join).hasMessageContainingAll("UNKNOWN_OUTCOME", "no progress");
        assertThat(healthy.faults().requestCount()).isZero();
    }

    @Test
    void anAvoidedMemberGetsNoRequestsUntilItKeepsUpAgain() {
        context.close();
        connect(EndpointPolicy.ROUND_ROBIN, null);
        checkUntil(waitingWrite()::isDone);
        sick.faults().neverRespond(false);

        check(30);
        kv.put(A, A);
        kv.put(A, A);
        assertThat(sick.faults().requestCount()).isEqualTo(1);

        recover();
        kv.put(A, A);
        kv.put(A, A);
        assertThat(sick.faults().requestCount()).isEqualTo(2);
    }

    @Test
    void aMemberThatFailsWritesAtOnceIsLeft() {
        sick.faults().neverRespond(false);
        sick.faults().loseResponses(true);

        checkUntil(() ->
                kv.putAsync(A, A, PutOptions.standard())
                        .handle((put, failure) -> failure == null)
                        .join());

        assertThat(healthy.faults().requestCount()).isEqualTo(1);
    }

    @Test
    void aStickyClientDoesNotGoBack() {
        checkUntil(waitingWrite()::isDone);
        sick.faults().neverRespond(false);
        kv.put(A, A);

        recover();
        kv.put(A, A);

        assertThat(healthy.faults().requestCount()).isEqualTo(2);
    }

    @Test
    void anAvoidedMemberServesIfNoOtherIsReachable() throws InterruptedException {
        checkUntil(waitingWrite()::isDone);
        sick.faults().neverRespond(false);
        healthy.kill();

        assertThat(kv.get(A).kvs()).isEmpty();
    }

    @Test
    void aMemberThatHangsOnOneKeyIsLeft() {
        sick.probes().answer(key -> !key.equals("a"));
        var read = kv.rangeAsync(KeyRange.single(A), RangeOptions.standard());

        checkUntil(read::isDone);

        assertThat(read).isCompleted();
    }

    @Test
    void aWriteThatWaitsForALoginOnAStalledMemberIsSentToAnother() {
        context.close();
        connect(EndpointPolicy.STICKY, new UserPassword("user", "password"));
        var write = waitingWrite();

        checkUntil(write::isDone);

        assertThat(write).isCompleted();
        assertThat(store.revision()).isEqualTo(2);
    }

    @Test
    void aRequestIsNotCancelledUnlessAnotherMemberDoesBetter() {
        healthy.probes().answer(key -> false);
        var write = waitingWrite();
        check(30);
        sick.probes().answer(key -> true);
        checkUntil(context.pool().members().get(1)::isAvoided);
        check(30);

        assertThat(write).isNotDone();
        assertThat(isSickAvoided()).isFalse();
    }

    @Test
    void aRequestForOneMemberIsNotCancelled() {
        var write = waitingWrite();
        var status = new GrpcMaintenance(calls).statusAsync(Endpoint.parse(sick.endpoint()));

        checkUntil(write::isDone);
        check(30);

        assertThat(status).isNotDone();
    }

    @Test
    void anIdleClientSendsNoProbes() {
        check(30);

        assertThat(context.pool().members())
                .allMatch(each -> each.channel().getState(false) == ConnectivityState.IDLE);
    }

    @Test
    void aWatchOnAMemberThatIsSilentlyBehindResumesOnAnother() throws InterruptedException {
        staleStore.put("a", "1");
        store.put("a", "1");
        store.put("a", "2");
        RecordedWatch events = new RecordedWatch();
        try (var watches = new GrpcWatches(context, kv, 1 << 20)) {
            watches.watch(WatchRequest.of(KeyRange.prefix(A)).withStartRevision(2), events);
            assertThat(events.next()).isEqualTo("put a=1@2");

            checkUntil(this::isSickAvoided);
            store.put("a", "3");

            assertThat(events.next(3)).containsExactly("disconnected", "put a=2@3", "put a=3@4");
            assertThat(events.resumptions()).isEqualTo(1);
            eventually(() -> sick.watch().openStreams() == 0);
        }
        eventually(
                () -> context.pool().members().stream().allMatch(each -> each.calls().isEmpty()));
    }

    @Test
    void renewalsLeaveAStalledMemberBeforeTheNextIsDue() throws InterruptedException {
        sick.lease().ttl(100_000);
        RecordedLease lease = new RecordedLease();
        try (var renewals = new KeepAliveStream(context, LONG)) {
            renewals.keepAlive(1, lease);
            assertThat(lease.next()).isEqualTo("renewed 100000");

            checkUntil(this::isSickAvoided);

            assertThat(lease.next()).isEqualTo("renewed 600");
        }
    }

    @Test
    void unansweredRenewalsMoveWithoutEvidenceFromProbes() throws InterruptedException {
        healthy.probes().answer(key -> false);
        sick.lease().stopResponding();
        RecordedLease lease = new RecordedLease();
        try (var renewals = new KeepAliveStream(context, LONG)) {
            renewals.keepAlive(1, lease);

            check(2);

            assertThat(lease.next()).isEqualTo("renewed 600");
        }
    }

    private void connect(EndpointPolicy policy, @Nullable UserPassword user) {
        var settings =
                new ClientSettings(
                        List.of(
                                Endpoint.parse(sick.endpoint()),
                                Endpoint.parse(healthy.endpoint())),
                        null,
                        Timing.standard()
                                .withRequestTimeout(LONG)
                                .withConnectTimeout(LONG)
                                .withKeepAlive(LONG, LONG),
                        policy,
                        "test",
                        1,
                        null,
                        user,
                        (method, endpoint) -> {
                            observed.add(method);
                            return code -> {};
                        });
        context = new ClientContext(settings, nanos::get);
        calls = new UnaryCalls(context, LONG);
        kv = new GrpcKv(calls);
    }

    private CompletableFuture<?> waitingWrite() {
        var write = kv.putAsync(A, A, PutOptions.standard());
        eventually(() -> sick.faults().requestCount() == 1);
        return write;
    }

    private boolean isSickAvoided() {
        return context.pool().members().get(0).isAvoided();
    }

    /// Leaves the clock alone, so that neither member is slower than the other.
    private void recover() {
        sick.probes().answer(key -> true);
        eventually(() -> {
            checkNow();
            checkNow();
            return !isSickAvoided();
        });
    }

    private void checkUntil(BooleanSupplier condition) {
        eventually(() -> {
            check(1);
            return condition.getAsBoolean();
        });
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(EndpointMonitor.CHECK_INTERVAL_MILLIS));
            checkNow();
        }
    }

    private void checkNow() {
        CompletableFuture.runAsync(context.monitor()::check, context.timer()).join();
    }
}
