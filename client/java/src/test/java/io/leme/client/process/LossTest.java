package io.leme.client.process;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.leme.client.LemeClient;
import io.leme.client.concurrency.Candidate;
import io.leme.client.concurrency.Leadership;
import io.leme.client.concurrency.LockHold;
import io.leme.client.concurrency.RegisteredKey;
import io.leme.client.concurrency.Session;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The ways to lose a session, a lock or a leadership, and the recipes that recover from them.
@Tag("process")
final class LossTest extends SharedEtcdTestBase {
    /// No test lasts until a renewal.
    private static final long TTL_SECONDS = 3600;

    private static final ByteSequence KEY = ByteSequence.utf8("workers/a");
    private static final ByteSequence VALUE = ByteSequence.utf8("value");

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Session session = Session.open(client, TTL_SECONDS);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void closingTheClientLosesItsSessionsAndLeaderships() throws Exception {
        LemeClient closed = clock.connect(etcd.endpoint());
        try (Session own = Session.open(closed, TTL_SECONDS);
                Leadership leadership = own.election("e").campaign(VALUE)) {
            var lost = CompletableFuture.allOf(own.lost(), leadership.lost());
            assertThat(lost).isNotDone();

            closed.close();

            lost.get();
        }
    }

    @Test
    void aDeletedKeyLosesOnlyItsLock() throws Exception {
        LockHold deleted = session.lock("deleted").acquire();
        LockHold kept = session.lock("kept").acquire();

        client.kv().delete(deleted.key());

        deleted.lost().get();
        assertThat(session.lock("deleted").acquire(Duration.ZERO)).isPresent();
        assertThat(kept.lost()).isNotDone();
        assertThat(session.lost()).isNotDone();
    }

    @Test
    void aKeyThatIsTakenFromItsLeaseLosesTheLock() throws Exception {
        LockHold hold = session.lock("l").acquire();

        client.kv().put(hold.key(), VALUE);

        hold.lost().get();
        eventually(() -> !client.kv().txn(Txn.when(hold.stillHeld())).succeeded());
    }

    @Test
    void aRevokedLeaseIsReportedBeforeItsNextRenewal() throws Exception {
        Leadership leadership = session.election("e").campaign(VALUE);
        leadership.proclaim(KEY);

        client.leases().revoke(session.lease());

        leadership.lost().get();
        session.lost().get();
    }

    @Test
    void whoWaitsLearnsThatItsKeyIsDeleted() throws Exception {
        LockHold hold = session.lock("l").acquire();
        Future<LockHold> waiting = threads.submit(() -> session.lock("l").acquire());
        eventually(() -> keys("l/").size() == 2);

        client.kv().delete(keys("l/").get(1).key());

        assertThatThrownBy(waiting::get).hasMessageContaining("lease not found");
        assertThat(hold.lost()).isNotDone();
    }

    @Test
    void aBlockedCallbackStopsNeitherOthersNorTheRelease() throws Exception {
        var release = new CompletableFuture<Void>();
        var entered = new CountDownLatch(2);
        LockHold hold = session.lock("l").acquire();
        for (CompletableFuture<Void> lost : List.of(session.lost(), hold.lost())) {
            var _ =
                    lost.thenRun(() -> {
                        entered.countDown();
                        release.join();
                    });
        }

        session.close();

        entered.await();
        assertThat(keys("l/")).isEmpty();
        release.complete(null);
    }

    @Test
    void anInterruptedThreadReleasesItsSession() throws Exception {
        session.lock("l").acquire();

        Thread.currentThread().interrupt();
        session.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(keys("l/")).isEmpty();
    }

    @Test
    void locksNeedNoThreadOfTheCallersExecutor() throws Exception {
        try (LemeClient busy =
                LemeClient.builder()
                        .endpoints(etcd.endpoint())
                        .requestTimeout(Duration.ofHours(1))
                        .executor(task -> {})
                        .build()) {
            Session own = Session.open(busy, TTL_SECONDS);
            LockHold first = session.lock("l").acquire();
            Future<LockHold> second = threads.submit(() -> own.lock("l").acquire());
            eventually(() -> keys("l/").size() == 2);
            first.close();
            assertThat(first.lost()).isDone();
            second.get().close();
            assertThat(keys("l/")).isEmpty();

            LockHold third = own.lock("l").acquire();
            client.leases().revoke(own.lease());
            CompletableFuture.allOf(third.lost(), own.lost()).get();
        }
    }

    @Test
    void otherKeysUnderTheNameAreNoHolders() throws Exception {
        LockHold older = session.lock("reports").acquire();
        session.lock("reports/2026").acquire();
        client.kv().put(ByteSequence.utf8("reports/2027"), VALUE);
        client.kv()
                .put(
                        ByteSequence.utf8("reports/2028-01"),
                        VALUE,
                        PutOptions.standard().withLease(session.lease()));
        assertThat(session.lock("reports").acquire(Duration.ZERO)).isEmpty();
        older.close();
        assertThat(session.election("reports").leader()).isEmpty();

        LockHold hold =
                session.lock("reports").acquire(ChronoUnit.FOREVER.getDuration()).orElseThrow();

        assertThat(session.election("reports").leader().map(KeyValue::key)).contains(hold.key());
        var observed = new CompletableFuture<Optional<KeyValue>>();
        session.election("reports").observe(observed::complete, observed::completeExceptionally);
        assertThat(observed.get().map(KeyValue::key)).contains(hold.key());
    }

    @Test
    void theKeyOfAGoClientIsAHolder() throws Exception {
        ByteSequence key = ByteSequence.utf8("l/" + Long.toHexString(session.lease()));
        client.kv().put(key, VALUE, PutOptions.standard().withLease(session.lease()));

        assertThat(session.lock("l").acquire(Duration.ZERO)).isEmpty();
    }

    @Test
    void aRegisteredKeyComesBackUntilItIsClosed() {
        try (RegisteredKey registered = RegisteredKey.start(client, KEY, VALUE, TTL_SECONDS)) {
            long first = keys("workers/").get(0).lease();
            client.kv().delete(KEY);
            eventually(() -> !keys("workers/").isEmpty());
            assertThat(keys("workers/").get(0).lease()).isEqualTo(first);

            client.leases().revoke(first);
            eventually(() -> !keys("workers/").isEmpty());
            assertThat(keys("workers/").get(0).lease()).isNotIn(0L, first);
            assertThat(keys("workers/").get(0).value()).isEqualTo(VALUE);
        }
        assertThat(keys("workers/")).isEmpty();
    }

    @Test
    void aRegisteredKeyIsLeftToItsSuccessor() {
        RegisteredKey old = RegisteredKey.start(client, KEY, KEY, TTL_SECONDS);
        try (RegisteredKey next = RegisteredKey.start(client, KEY, VALUE, TTL_SECONDS)) {
            old.close();

            assertThat(keys("workers/"))
                    .extracting(KeyValue::value, KeyValue::version)
                    .containsExactly(tuple(VALUE, 2L));
        }
    }

    @Test
    void aCandidateIsInterruptedByEachLossAndCampaignsAgain() throws Exception {
        var terms = new LinkedBlockingQueue<String>();
        Candidate.LeaderTask work =
                leadership -> {
                    terms.add("elected");
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        terms.add("stopped");
                    }
                };
        try (Candidate candidate = Candidate.start(client, "e", VALUE, TTL_SECONDS, work)) {
            assertThat(terms.take()).isEqualTo("elected");
            client.kv().delete(keys("e/").get(0).key());
            assertThat(List.of(terms.take(), terms.take())).containsExactly("stopped", "elected");
            client.leases().revoke(keys("e/").get(0).lease());
            assertThat(List.of(terms.take(), terms.take())).containsExactly("stopped", "elected");
        }
        assertThat(terms).containsExactly("stopped");
        assertThat(keys("e/")).isEmpty();
    }

    @Test
    void aCandidateWhoseWorkFailsGivesWayAndCampaignsAgain() throws Exception {
        var fail = new CompletableFuture<Void>();
        var terms = new LinkedBlockingQueue<Leadership>();
        Candidate.LeaderTask work =
                leadership -> {
                    terms.add(leadership);
                    fail.get();
                };
        try (Candidate candidate = Candidate.start(client, "e", VALUE, TTL_SECONDS, work)) {
            Leadership first = terms.take();
            Future<Leadership> rival = threads.submit(() -> session.election("e").campaign(KEY));
            eventually(() -> keys("e/").size() == 2);

            fail.completeExceptionally(new IllegalStateException("thrown by the leader"));

            rival.get().close();
            assertThat(first.lost()).isDone();
            assertThat(terms.take()).isNotSameAs(first);
        }
    }

    private List<KeyValue> keys(String prefix) {
        return client.kv()
                .range(KeyRange.prefix(ByteSequence.utf8(prefix)), RangeOptions.standard())
                .kvs();
    }
}
