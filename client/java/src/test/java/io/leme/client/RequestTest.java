package io.leme.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.leme.client.config.CallObserver;
import io.leme.client.config.EndpointPolicy;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.PutResult;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.kv.Txn;
import io.leme.client.maintenance.EndpointHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Unary requests against members that fail, time out or are down.
final class RequestTest {
    private static final ByteSequence A = ByteSequence.utf8("a");
    private static final ByteSequence ONE = ByteSequence.utf8("1");
    private static final Duration LONG = Duration.ofMinutes(4);

    /// For requests that can only end by their timeout. On a slow machine it may expire before the
    /// client has connected, so tests repeat such requests until one has got further.
    private static final Duration SHORT = Duration.ofMillis(300);

    private final FakeStore store = new FakeStore();
    private FakeEtcd first;
    private FakeEtcd second;
    private LemeClient client;

    @BeforeEach
    void start() throws IOException {
        first = FakeEtcd.start(store);
        second = FakeEtcd.start(store);
        client = builder().build();
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        first.close();
        second.close();
    }

    private LemeClientBuilder builder() {
        return LemeClient.builder()
                .endpoints(first.endpoint(), second.endpoint())
                .requestTimeout(LONG);
    }

    @Test
    void requestsAlternateBetweenMembers() {
        for (int i = 0; i < 4; i++) {
            client.kv().get(A);
        }

        assertThat(first.faults().requestCount()).isEqualTo(2);
        assertThat(second.faults().requestCount()).isEqualTo(2);
    }

    @Test
    void aStickyClientKeepsItsMemberUntilItFails() throws InterruptedException {
        try (LemeClient sticky = builder().policy(EndpointPolicy.STICKY).build()) {
            sticky.kv().get(A);
            sticky.kv().get(A);
            assertThat(second.faults().requestCount()).isZero();

            first.kill();
            sticky.kv().get(A);
            sticky.kv().get(A);
            assertThat(second.faults().requestCount()).isEqualTo(2);
        }
    }

    @Test
    void aWriteThatASickMemberTurnsAwayIsSentToAnother() {
        first.faults().unavailable(1, "there is no connection available");

        assertThat(client.kv().put(A, ONE).revision()).isEqualTo(2);
        assertThat(first.faults().requestCount()).isEqualTo(1);
        assertThat(second.faults().requestCount()).isEqualTo(1);
    }

    @Test
    void readsSucceedWhileAMemberIsDown() throws InterruptedException {
        store.put("a", "1");
        first.kill();

        for (int i = 0; i < 6; i++) {
            assertThat(client.kv().get(A).kvs()).hasSize(1);
        }
        assertThat(second.faults().requestCount()).isEqualTo(6);
    }

    @Test
    void writesSucceedWhileAMemberIsDown() throws InterruptedException {
        first.kill();

        for (int i = 0; i < 6; i++) {
            assertThat(client.kv().put(A, ONE).revision()).isEqualTo(2 + i);
        }
        assertThat(store.revision()).isEqualTo(7);
    }

    @Test
    void aReadIsRetriedUntilAMemberIsBack() throws Exception {
        first.kill();
        second.kill();

        CompletableFuture<RangeResult> answer =
                client.kv().rangeAsync(KeyRange.single(A), RangeOptions.standard());
        assertThat(answer).isNotDone();
        second.start();

        assertThat(answer.get().revision()).isEqualTo(1);
    }

    @Test
    void aReadIsRetriedWhileMembersAreUnavailable() {
        first.faults().unavailable(3, "etcdserver: leader changed");
        second.faults().unavailable(3, "etcdserver: leader changed");

        assertThat(client.kv().get(A).revision()).isEqualTo(1);
        assertThat(first.faults().requestCount() + second.faults().requestCount()).isEqualTo(7);
    }

    @Test
    void aReadThatTimesOutFailsWithTheLastErrorOfTheServer() {
        first.faults().unavailable(Integer.MAX_VALUE, "etcdserver: leader changed");
        second.faults().unavailable(Integer.MAX_VALUE, "etcdserver: leader changed");

        try (LemeClient impatient = builder().requestTimeout(SHORT).build()) {
            assertEventually(() -> {
                StoreException failure = failureOf(() -> impatient.kv().get(A));
                assertThat(failure.family()).isEqualTo(ErrorFamily.NOT_NOW);
                assertThat(failure.reason()).isEqualTo(ErrorReason.LEADER_CHANGED);
            });
        }
    }

    @Test
    void aWriteIsNotRetriedWhenItsResponseIsLost() {
        first.faults().loseResponses(true);
        second.faults().loseResponses(true);

        StoreException failure = failureOf(() -> client.kv().put(A, ONE));

        assertThat(failure.family()).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
        assertThat(failure.reason()).isEqualTo(ErrorReason.TIMED_OUT);
        assertThat(first.faults().requestCount() + second.faults().requestCount()).isEqualTo(1);
        assertThat(store.revision()).isEqualTo(2);
    }

    @Test
    void aWriteIsNotRetriedWhenItsConnectionBreaks() throws Exception {
        first.faults().neverRespond(true);
        second.faults().neverRespond(true);
        CompletableFuture<PutResult> answer = client.kv().putAsync(A, ONE, PutOptions.standard());
        awaitRequests(1);

        first.kill();

        assertThatThrownBy(answer::get)
                .cause()
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure ->
                                assertThat(failure.family())
                                        .isEqualTo(ErrorFamily.UNKNOWN_OUTCOME));
        assertThat(second.faults().requestCount()).isZero();
    }

    @Test
    void onlyReadOnlyTransactionsAreRetried() {
        first.faults().unavailable(1, "etcdserver: request timed out");
        assertThat(client.kv().txn(Txn.of(Operation.get(A))).succeeded()).isTrue();

        first.faults().unavailable(1, "etcdserver: request timed out");
        second.faults().unavailable(1, "etcdserver: request timed out");
        Txn writing = Txn.of(Operation.get(A), Operation.nested(Txn.of(Operation.put(A, ONE))));
        assertThat(failureOf(() -> client.kv().txn(writing)).family())
                .isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
    }

    @Test
    void requestsWithoutResponseFailAfterTheRequestTimeout() {
        first.faults().neverRespond(true);
        second.faults().neverRespond(true);
        try (LemeClient impatient = builder().requestTimeout(SHORT).build()) {
            StoreException read = failureOf(() -> impatient.kv().get(A));

            assertThat(read.code()).isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
            assertThat(read.family()).isEqualTo(ErrorFamily.NOT_NOW);
            assertEventually(() -> {
                StoreException write = failureOf(() -> impatient.kv().put(A, ONE));
                assertThat(write.code()).isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
                assertThat(write.family()).isEqualTo(ErrorFamily.UNKNOWN_OUTCOME);
            });
        }
    }

    @Test
    void aDefragmentationOutlastsTheRequestTimeout() {
        first.faults().neverRespond(true);
        second.faults().neverRespond(true);
        try (LemeClient impatient = builder().requestTimeout(SHORT).build()) {
            var member = impatient.maintenance().endpoints().get(0);
            var defragmented = impatient.cluster().defragmentAsync(member);

            for (int i = 0; i < 2; i++) {
                assertThat(failureOf(() -> impatient.kv().get(A)).code())
                        .isEqualTo(ErrorCode.DEADLINE_EXCEEDED);
            }

            assertThat(defragmented).isNotDone();
        }
    }

    @Test
    void aWriteThatReachedNoMemberIsReportedAsNotApplied() throws InterruptedException {
        first.kill();
        second.kill();
        try (LemeClient impatient = builder().requestTimeout(SHORT).build()) {
            assertEventually(() -> {
                StoreException failure = failureOf(() -> impatient.kv().put(A, ONE));

                assertThat(failure.family()).isEqualTo(ErrorFamily.NOT_NOW);
                assertThat(failure.text()).contains("127.0.0.1").contains("refused");
            });
        }
    }

    @Test
    void rejectedRequestsAreNotRetried() {
        store.put("a", "1");
        store.compact(2);
        RangeOptions past = RangeOptions.standard().withRevision(1);

        StoreException failure = failureOf(() -> client.kv().range(KeyRange.single(A), past));

        assertThat(failure.is(ErrorReason.COMPACTED)).isTrue();
        assertThat(failure.code()).isEqualTo(ErrorCode.OUT_OF_RANGE);
        assertThat(failure.family()).isEqualTo(ErrorFamily.REJECTED);
        assertThat(first.faults().requestCount() + second.faults().requestCount()).isEqualTo(1);
    }

    @Test
    void aMissingServiceIsReportedAsRejected() {
        StoreException failure =
                failureOf(() ->
                        client.maintenance().hash(client.maintenance().endpoints().get(0), 0));

        assertThat(failure.code()).isEqualTo(ErrorCode.UNIMPLEMENTED);
        assertThat(failure.family()).isEqualTo(ErrorFamily.REJECTED);
    }

    @Test
    void cancellingTheFutureCancelsTheRequest() throws Exception {
        first.faults().neverRespond(true);
        CompletableFuture<RangeResult> answer =
                client.kv().rangeAsync(KeyRange.single(A), RangeOptions.standard());
        awaitRequests(1);

        answer.cancel(true);

        assertEventually(() -> assertThat(first.faults().cancelledCount()).isEqualTo(1));
    }

    @Test
    void anInterruptCancelsTheRequestAndStaysSet() throws Exception {
        first.faults().neverRespond(true);
        CompletableFuture<StoreException> seen = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Thread caller =
                new Thread(() -> {
                    seen.complete(failureOf(() -> client.kv().get(A)));
                    interrupted.complete(Thread.currentThread().isInterrupted());
                });
        caller.start();
        awaitRequests(1);

        caller.interrupt();

        assertThat(seen.get().code()).isEqualTo(ErrorCode.CANCELLED);
        assertThat(interrupted.get()).isTrue();
        assertEventually(() -> assertThat(first.faults().cancelledCount()).isEqualTo(1));
    }

    @Test
    void closeFailsCurrentAndLaterRequests() {
        first.faults().neverRespond(true);
        CompletableFuture<RangeResult> inFlight =
                client.kv().rangeAsync(KeyRange.single(A), RangeOptions.standard());

        client.close();

        assertThatThrownBy(inFlight::get).hasCauseInstanceOf(StoreException.class);
        assertThat(failureOf(() -> client.kv().get(A)).family()).isEqualTo(ErrorFamily.BROKEN);
    }

    @Test
    void anExceptionHasTheStackTraceOfTheCaller() {
        store.compact(5);
        RangeOptions past = RangeOptions.standard().withRevision(1);

        StoreException failure = failureOf(() -> client.kv().range(KeyRange.single(A), past));

        assertThat(failure.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(RequestTest.class.getName()));
        assertThat(failure).hasCauseInstanceOf(StoreException.class);
    }

    @Test
    void statusIsReadFromTheGivenMember() {
        var asked = client.maintenance().endpoints().get(1);

        assertThat(client.maintenance().status(asked).isLeader()).isTrue();
        assertThat(second.faults().requestCount()).isEqualTo(1);
        assertThat(first.faults().requestCount()).isZero();
    }

    @Test
    void aStoppedMemberIsUnhealthyWhileOthersAreHealthy() throws InterruptedException {
        first.kill();
        var endpoints = client.maintenance().endpoints();

        EndpointHealth gone = client.maintenance().health(endpoints.get(0));
        assertThat(gone.healthy()).isFalse();
        assertThat(gone.problem()).contains("refused");
        assertThat(client.maintenance().health(endpoints.get(1)).healthy()).isTrue();
    }

    private void awaitRequests(int times) {
        assertEventually(() -> assertThat(first.faults().requestCount()).isEqualTo(times));
    }

    private static StoreException failureOf(Runnable request) {
        return catchThrowableOfType(StoreException.class, request::run);
    }

    @Test
    void aLinkageErrorInARetryEndsTheRequest() {
        first.faults().unavailable(1, "etcdserver: no leader");
        AtomicInteger attempts = new AtomicInteger();
        CallObserver failsLater =
                (method, endpoint) -> {
                    if (attempts.incrementAndGet() > 1) {
                        throw new NoClassDefFoundError("io/netty/Missing");
                    }
                    return code -> {};
                };

        try (LemeClient unlinked = builder().observer(failsLater).build()) {
            assertThatThrownBy(() -> unlinked.kv().get(A))
                    .hasMessageContainingAll("class path", "io/netty/Missing", "BROKEN");
        }
        assertThat(attempts).hasValue(2);
    }
}
