package io.leme.client.process;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.concurrency.Leadership;
import io.leme.client.concurrency.LockHold;
import io.leme.client.concurrency.Session;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Locks and elections whose requests fail, while their sessions live on.
@Tag("process")
final class LockOutageTest extends SharedEtcdTestBase {
    private static final ByteSequence VALUE = ByteSequence.utf8("value");
    private static final long LONG_TTL_SECONDS = 600;

    private final FaultyClient faulty = new FaultyClient(client);

    @Test
    void aLockIsFreeAfterAnOutageInWhichItsHolderAndAWaiterLeft() throws Exception {
        try (Session holder = Session.open(faulty, LONG_TTL_SECONDS);
                Session waiter = Session.open(faulty, LONG_TTL_SECONDS)) {
            LockHold hold = holder.lock("left").acquire();
            faulty.failDeletions();
            assertThat(waiter.lock("left").acquire(Duration.ZERO)).isEmpty();
            hold.close();
            assertThat(keysOf("left")).isEqualTo(2);

            faulty.heal();

            eventually(() -> keysOf("left") == 0);
            assertThat(waiter.lock("left").acquire(Duration.ZERO)).isPresent();
        }
    }

    @Test
    void aLeaderThatResignedInAnOutageIsReplacedAfterIt() throws Exception {
        try (Session session = Session.open(faulty, LONG_TTL_SECONDS)) {
            Leadership leadership = session.election("resigned").campaign(VALUE);
            faulty.failDeletions();
            leadership.close();

            faulty.heal();

            eventually(() -> session.election("resigned").leader().isEmpty());
        }
    }

    @Test
    void aJoinThatWasRefusedHasNoKeyToDelete() {
        try (Session session = Session.open(faulty, LONG_TTL_SECONDS)) {
            for (ErrorFamily family :
                    new ErrorFamily[] {ErrorFamily.REJECTED, ErrorFamily.NOT_NOW}) {
                faulty.answerTransactions(txn -> FaultyClient.failure(family));
                assertThatThrownBy(() -> session.lock("refused").acquire())
                        .isInstanceOf(StoreException.class);
            }

            assertThat(faulty.deletions()).isZero();
        }
    }

    @Test
    void aJoinWhoseResponsesWereLostLeavesNoKey() {
        try (Session session = Session.open(faulty, LONG_TTL_SECONDS)) {
            faulty.answerTransactions(txn ->
                    client.kv()
                            .txnAsync(txn)
                            .thenCompose(
                                    applied -> FaultyClient.failure(ErrorFamily.UNKNOWN_OUTCOME)));

            assertThatThrownBy(() -> session.lock("unknown").acquire())
                    .isInstanceOf(StoreException.class);

            assertThat(keysOf("unknown")).isZero();
        }
    }

    @Test
    void aJoinThatIsAppliedAfterTheReleaseLeavesNoKey() throws Exception {
        try (Session session = Session.open(faulty, 60)) {
            var delayed = new AtomicReference<Txn>();
            faulty.answerTransactions(txn ->
                    delayed.compareAndSet(null, txn)
                            ? FaultyClient.failure(ErrorFamily.UNKNOWN_OUTCOME)
                            : client.kv().txnAsync(txn));
            session.lock("late").acquire().close();
            LockHold other = session.lock("other").acquire();
            client.kv().put(VALUE, VALUE, PutOptions.standard().withLease(session.lease()));

            assertThat(client.kv().txn(delayed.get()).succeeded()).isTrue();

            clock.skipSeconds(20);
            eventually(() -> keysOf("late") == 0);
            assertThat(client.leases().timeToLive(session.lease(), true).keys())
                    .containsExactlyInAnyOrder(other.key(), VALUE);
        }
    }

    @Test
    void aLostSessionGetsNoLockAlthoughItsLeaseStillExists() {
        Session session = Session.open(faulty, LONG_TTL_SECONDS);
        faulty.answerTransactions(txn ->
                client.kv()
                        .txnAsync(txn)
                        .thenApply(result -> {
                            faulty.loseLeases();
                            return result;
                        }));

        for (String when : new String[] {"lost while joining", "lost before"}) {
            assertThatThrownBy(() -> session.lock("lost").acquire())
                    .as(when)
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            lost ->
                                    assertThat(lost.reason())
                                            .isEqualTo(ErrorReason.LEASE_NOT_FOUND));
        }
        assertThat(client.leases().timeToLive(session.lease(), false).exists()).isTrue();
        assertThat(keysOf("lost")).isZero();
        session.close();
    }

    private long keysOf(String queue) {
        KeyRange keys = KeyRange.prefix(ByteSequence.utf8(queue + "/"));
        return client.kv().range(keys, RangeOptions.standard()).count();
    }
}
