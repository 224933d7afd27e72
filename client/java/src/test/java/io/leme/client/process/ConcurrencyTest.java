package io.leme.client.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.concurrency.DistributedLock;
import io.leme.client.concurrency.Election;
import io.leme.client.concurrency.Leadership;
import io.leme.client.concurrency.LockHold;
import io.leme.client.concurrency.Session;
import io.leme.client.concurrency.Stm;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.fixtures.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
final class ConcurrencyTest extends SharedEtcdTestBase {
    private static final long TTL_SECONDS = 60;
    private static final ByteSequence COUNTER = ByteSequence.utf8("counter");

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void aLockHasOneHolderAtATimeInTheOrderOfTheRequests() throws Exception {
        try (Session mine = session();
                Session other = session()) {
            LockHold first = mine.lock("l").acquire();
            assertThat(other.lock("l").acquire(Duration.ZERO)).isEmpty();
            assertThat(mine.lock("l").acquire(Duration.ZERO)).as("the same session").isEmpty();

            Future<LockHold> second = threads.submit(() -> other.lock("l").acquire());
            awaitKeys(mine.election("l"), 2);
            Future<LockHold> third = threads.submit(() -> mine.lock("l").acquire());
            awaitKeys(mine.election("l"), 3);
            assertThat(second.isDone()).isFalse();

            first.close();
            assertThat(second.get().fencingToken()).isGreaterThan(first.fencingToken());
            assertThat(third.isDone()).isFalse();
            second.get().close();
            third.get().close();
        }
    }

    @Test
    void anInterruptedCallerLeavesNoKeyBehind() throws Exception {
        try (Session holder = session();
                LockHold hold = holder.lock("l").acquire()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> holder.lock("l").acquire())
                    .isInstanceOf(InterruptedException.class);

            assertThat(
                            client.kv()
                                    .range(holder.election("l").keys(), RangeOptions.standard())
                                    .kvs())
                    .extracting(KeyValue::key)
                    .containsExactly(hold.key());
        }
    }

    @Test
    void aClosedSessionReleasesItsLocksAndFailsItsTransactions() throws Exception {
        Session ended = session();
        LockHold lost = ended.lock("l").acquire();
        Txn write = Txn.when(lost.stillHeld()).then(Operation.put(COUNTER, COUNTER));
        assertThat(client.kv().txn(write).succeeded()).isTrue();
        ended.close();

        try (Session next = session();
                LockHold hold = next.lock("l").acquire()) {
            assertThat(client.kv().txn(write).succeeded()).isFalse();
            assertThat(hold.key()).isNotEqualTo(lost.key());
        }
    }

    @Test
    void whoWaitsLearnsThatItsLeaseIsGone() throws Exception {
        try (Session holder = session();
                Session waiting = session();
                LockHold hold = holder.lock("l").acquire()) {
            DistributedLock lock = waiting.lock("l");
            Future<LockHold> request = threads.submit(() -> lock.acquire());
            awaitKeys(holder.election("l"), 2);
            client.leases().revoke(waiting.lease());
            clock.skipSeconds(TTL_SECONDS / 3);

            assertThatThrownBy(request::get)
                    .hasRootCauseInstanceOf(StoreException.class)
                    .rootCause()
                    .extracting(cause -> ((StoreException) cause).reason())
                    .isEqualTo(ErrorReason.LEASE_NOT_FOUND);
            assertThat(client.kv().get(hold.key()).first()).isPresent();
        }
    }

    @Test
    void theNextCandidateLeadsWhenTheLeaderResigns() throws Exception {
        try (Session one = session();
                Session two = session()) {
            Leadership leader = one.election("e").campaign(ByteSequence.utf8("one"));
            leader.proclaim(ByteSequence.utf8("one, again"));
            assertThat(leaderOf(two)).isEqualTo("one, again");
            Future<Leadership> next =
                    threads.submit(() -> two.election("e").campaign(ByteSequence.utf8("two")));
            awaitKeys(two.election("e"), 2);

            leader.close();
            next.get();
            assertThat(leaderOf(one)).isEqualTo("two");
            assertThatThrownBy(() -> leader.proclaim(COUNTER)).isInstanceOf(StoreException.class);
        }
    }

    private static String leaderOf(Session session) {
        return session.election("e").leader().orElseThrow().value().toUtf8();
    }

    @Test
    void concurrentTransactionsLoseNoUpdate() {
        int callers = 4;
        int increments = 10;
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            done.add(
                    CompletableFuture.runAsync(
                            () -> {
                                for (int k = 0; k < increments; k++) {
                                    increment();
                                }
                            },
                            threads));
        }
        done.forEach(CompletableFuture::join);

        String sum = client.kv().get(COUNTER).first().orElseThrow().value().toUtf8();
        assertThat(sum).isEqualTo(String.valueOf(callers * increments));
    }

    private void increment() {
        Stm.run(
                client.kv(),
                keys -> {
                    int next =
                            keys.get(COUNTER)
                                            .map(ByteSequence::toUtf8)
                                            .map(Integer::parseInt)
                                            .orElse(0)
                                    + 1;
                    keys.put(COUNTER, ByteSequence.utf8(String.valueOf(next)));
                    return next;
                });
    }

    private Session session() {
        return Session.open(client, TTL_SECONDS);
    }

    /// Waits until a lock or an election has this many keys.
    private void awaitKeys(Election queue, int count) {
        Eventually.eventually(
                () -> client.kv().range(queue.keys(), RangeOptions.standard()).count() == count);
    }
}
