package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.lease.LeaseClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// A follower (member 2) that renews with a leader (member 1), over calls that the test answers.
class LeaseRenewalBatcherTest {
    private static final long LEADER = 1;
    private static final long FOLLOWER = 2;
    private static final long OTHER = 3;

    private final ManualTicker ticker = new ManualTicker();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final LeaseClock clock =
            new LeaseClock(ticker, Duration.ofSeconds(1), () -> false, (lease, term) -> end);
    private final Wire wire = new Wire();
    private final Gate gate = new Gate();
    private final AppointedLeadership seenByFollower = new AppointedLeadership(FOLLOWER, LEADER);
    private final AppointedLeadership seenByLeader = new AppointedLeadership(LEADER, LEADER);
    private final LeaseRenewalBatcher leader = renewals(seenByLeader, gate);
    private final LeaseRenewalBatcher follower = renewals(seenByFollower, new Gate());

    @Test
    void whatComesWhileARoundIsUnderWayGoesWithTheNext() {
        grant(5, 10);
        grant(6, 20);
        grant(7, 30);

        CompletableFuture<Long> first = follower.renew(5);
        CompletableFuture<Long> second = follower.renew(6);
        CompletableFuture<Long> third = follower.renew(7);
        assertThat(wire.calls).hasSize(1);
        wire.deliver();
        assertThat(first).isCompletedWithValue(10L);
        assertThat(second).isNotDone();
        wire.deliver();

        assertThat(second).isCompletedWithValue(20L);
        assertThat(third).isCompletedWithValue(30L);
        assertThat(wire.calls).isEmpty();
        assertThat(gate.confirmed).isEqualTo(2);
        assertThat(leader.renewed()).isEqualTo(3);
    }

    @Test
    void theLeaderRenewsByItself() {
        grant(5, 10);

        assertThat(leader.renew(5)).isCompletedWithValue(10L);
        assertThat(leader.renew(404)).isCompletedWithValue(0L);
        assertThat(wire.calls).isEmpty();
    }

    @Test
    void aLeaseWhoseTimeIsUpHoldsNoOther() {
        clock.elected(1);
        grant(5, 10);
        grant(6, 20);
        ticker.advance(Duration.ofSeconds(15));
        clock.expireDue();

        CompletableFuture<Long> blocking = follower.renew(404);
        CompletableFuture<Long> late = follower.renew(5);
        CompletableFuture<Long> other = follower.renew(6);
        wire.deliver();
        wire.deliver();
        assertThat(blocking).isCompletedWithValue(0L);
        assertThat(other).isCompletedWithValue(20L);
        wire.deliver();
        assertThat(late).isNotDone();

        clock.revoked(5);
        assertThat(late).isCompletedWithValue(0L);
    }

    @Test
    void aRoundThatIsNotAnsweredHoldsTheNextForAShortTimeOnly() throws Exception {
        grant(5, 10);

        CompletableFuture<Long> lost = follower.renew(5);
        wire.calls.clear();
        CompletableFuture<Long> next = follower.renew(5);
        wire.awaitCall();
        wire.deliver();

        assertThat(next.get(2, TimeUnit.MINUTES)).isEqualTo(10);
        assertThat(lost).isNotDone();
    }

    @Test
    void aCallThatThrowsFailsItsRoundAndHoldsNoOther() {
        grant(5, 10);
        wire.broken = true;
        CompletableFuture<Long> failed = follower.renew(5);
        assertThat(failed).isCompletedExceptionally();

        wire.broken = false;
        CompletableFuture<Long> next = follower.renew(5);
        wire.deliver();

        assertThat(next).isCompletedWithValue(10L);
    }

    @Test
    void aSuccessorIsAskedForWhatTheLeaderDoesNotAnswer() throws Exception {
        grant(5, 10);

        CompletableFuture<Long> renewal = follower.renew(5);
        wire.calls.clear();
        seenByFollower.appoint(OTHER);
        wire.awaitCall();
        assertThat(wire.calls.getFirst().member).isEqualTo(OTHER);
        wire.deliver();

        assertThat(renewal.get(2, TimeUnit.MINUTES)).isEqualTo(10);
    }

    @Test
    void whoIsNotLeaderAnyMoreRenewsNothingAndIsAskedAgain() throws Exception {
        grant(5, 10);
        gate.refuses = true;
        CompletableFuture<Long> renewal = follower.renew(5);
        wire.deliver();

        wire.awaitCall();
        assertThat(renewal).isNotDone();
        assertThat(leader.renewed()).isZero();
        gate.refuses = false;
        wire.deliver();

        assertThat(renewal.get(2, TimeUnit.MINUTES)).isEqualTo(10);
    }

    @Test
    void aKnownLeaseIsRenewedWhileAnEntryIsBeingApplied() {
        grant(5, 10);
        beginSlowApply();

        assertThat(leader.renew(5)).isCompletedWithValue(10L);
        CompletableFuture<Long> throughFollower = follower.renew(5);
        wire.deliver();
        assertThat(throughFollower).isCompletedWithValue(10L);
    }

    @Test
    void anUnknownLeaseWaitsForTheApplyAndHoldsNoOther() {
        grant(5, 10);
        beginSlowApply();

        CompletableFuture<Long> first = follower.renew(5);
        CompletableFuture<Long> beingGranted = follower.renew(6);
        CompletableFuture<Long> absent = follower.renew(404);
        CompletableFuture<Long> known = follower.renew(5);
        while (!wire.calls.isEmpty()) {
            wire.deliver();
        }
        assertThat(List.of(first, known)).allMatch(renewal -> renewal.getNow(0L) == 10);
        assertThat(List.of(beingGranted, absent)).noneMatch(CompletableFuture::isDone);

        grant(6, 20);
        gate.applied.complete(null);
        assertThat(beingGranted).isCompletedWithValue(20L);
        assertThat(absent).isCompletedWithValue(0L);
    }

    @Test
    void aLeaseDoesNotExpireWhileItsRenewalWaitsForTheQuorumOrForABatch() throws Exception {
        clock.elected(1);
        grant(5, 10);
        grant(6, 10);
        grant(7, 10);
        ticker.advance(Duration.ofSeconds(9));
        gate.quorum = new CompletableFuture<>();

        var renewals = List.of(leader.renew(5), leader.renew(6), follower.renew(7));
        wire.deliver();
        ticker.advance(Duration.ofSeconds(5));
        clock.expireDue();
        assertThat(renewals).noneMatch(CompletableFuture::isDone);
        gate.quorum.complete(null);

        for (CompletableFuture<Long> renewal : renewals) {
            assertThat(renewal.get(2, TimeUnit.MINUTES)).isEqualTo(10);
        }
    }

    @Test
    void aRenewalThatIsRefusedAfterItsDeadlineIsNotSentAgain() {
        grant(5, 60);
        gate.refuses = true;
        CompletableFuture<Long> renewal = follower.renew(5);

        ticker.advance(Duration.ofSeconds(10));
        wire.deliver();

        assertThat(renewal).isCompletedExceptionally();
    }

    private void beginSlowApply() {
        seenByLeader.commit();
        gate.applied = new CompletableFuture<>();
    }

    private void grant(long id, long ttlSeconds) {
        clock.granted(id, ttlSeconds);
    }

    private LeaseRenewalBatcher renewals(LeaderView leadership, ReadIndex ownGate) {
        return new LeaseRenewalBatcher(
                new LeaderClient(leadership, wire.of(leadership.self()), Duration.ofSeconds(10)),
                ownGate,
                clock,
                ticker);
    }

    private static final class Gate implements ReadIndex {
        private int confirmed;
        private boolean refuses;
        private CompletableFuture<Void> applied = CompletableFuture.completedFuture(null);
        private CompletableFuture<Void> quorum = CompletableFuture.completedFuture(null);

        @Override
        public CompletableFuture<Void> await() {
            return applied;
        }

        @Override
        public CompletableFuture<Void> confirmLeadership() {
            confirmed++;
            return refuses
                    ? CompletableFuture.failedFuture(new StoreErrorException(StoreError.NOT_LEADER))
                    : quorum;
        }
    }

    /// Calls of the follower to the leader; each waits until the test delivers it.
    private static final class Wire {
        private final Map<Byte, PeerCalls.Handler> handlers = new HashMap<>();
        private final List<Call> calls = new ArrayList<>();
        private boolean broken;

        private record Call(
                long member, byte kind, ByteBuffer payload, CompletableFuture<byte[]> answer) {}

        PeerCalls of(long self) {
            return new PeerCalls() {
                @Override
                public CompletableFuture<byte[]> call(
                        long member, byte kind, byte[] payload, Duration deadline) {
                    if (broken) {
                        throw new IllegalStateException("broken");
                    }
                    Call call =
                            new Call(
                                    member,
                                    kind,
                                    ByteBuffer.wrap(payload),
                                    new CompletableFuture<>());
                    synchronized (calls) {
                        calls.add(call);
                        calls.notifyAll();
                    }
                    return call.answer;
                }

                @Override
                public void serve(byte kind, Handler handler) {
                    if (self == LEADER) {
                        handlers.put(kind, handler);
                    }
                }
            };
        }

        @SuppressWarnings("ByteBufferBackingArray") // it was wrapped above
        void deliver() {
            Call call;
            synchronized (calls) {
                call = calls.removeFirst();
            }
            assertThat(call.payload.remaining() % Long.BYTES).isZero();
            var _ =
                    handlers.get(call.kind)
                            .handle(call.payload.array())
                            .whenComplete((answer, failure) -> {
                                if (failure == null) {
                                    call.answer.complete(answer);
                                } else {
                                    call.answer.completeExceptionally(failure);
                                }
                            });
        }

        void awaitCall() throws InterruptedException {
            long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
            synchronized (calls) {
                while (calls.isEmpty() && System.nanoTime() < until) {
                    calls.wait(100);
                }
            }
        }
    }
}
