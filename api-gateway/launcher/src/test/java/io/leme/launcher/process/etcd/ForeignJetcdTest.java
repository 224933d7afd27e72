package io.leme.launcher.process.etcd;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.LeaderResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// jetcd against the gateway of `leme up`, with a service account's token as the password.
@Tag("server")
class ForeignJetcdTest {
    @TempDir static Path data;
    @AutoClose private static NamespaceOfATeam team;

    @AutoClose private final Client client;
    private final KV kv;

    ForeignJetcdTest() throws Exception {
        client =
                Client.builder()
                        .endpoints(team.gatewayUrl())
                        .sslContext(tls -> tls.trustManager(team.pki("ca.crt").toFile()))
                        .user(bytes("anything"))
                        .password(bytes(team.token()))
                        .build();
        kv = client.getKVClient();
    }

    @BeforeAll
    static void start() throws Exception {
        team = new NamespaceOfATeam(data);
    }

    @Test
    void keysAreWrittenInTheNamespaceOfTheToken() throws Exception {
        ByteSequence key = bytes("colour");
        long first = join(kv.put(key, bytes("red"))).getHeader().getRevision();
        var unchanged = new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(first));
        Op change = Op.put(key, bytes("blue"), PutOption.DEFAULT);

        assertThat(join(kv.txn().If(unchanged).Then(change).commit()).isSucceeded()).isTrue();
        assertThat(join(kv.txn().If(unchanged).Then(change).commit()).isSucceeded()).isFalse();
        assertThat(join(kv.get(key, GetOption.builder().withRevision(first).build())).getKvs())
                .extracting(each -> each.getValue().toString(UTF_8))
                .containsExactly("red");
        assertThat(team.read(NamespaceOfATeam.NAME, "colour").body()).isEqualTo("blue");
        assertThat(join(kv.delete(key)).getDeleted()).isEqualTo(1);
    }

    @Test
    void aWatchGetsPastAndNewEvents() {
        ByteSequence key = bytes("watched/a");
        long first = join(kv.put(key, bytes("1"))).getHeader().getRevision();
        var option = WatchOption.builder().isPrefix(true).withRevision(first).build();
        List<WatchEvent> events = new CopyOnWriteArrayList<>();

        try (var _ =
                client.getWatchClient()
                        .watch(
                                bytes("watched/"),
                                option,
                                each -> events.addAll(each.getEvents()))) {
            eventually("the past event", () -> !events.isEmpty());
            join(kv.delete(key));

            assertEventually(() ->
                    assertThat(events)
                            .map(each -> each.getEventType() + " " + each.getKeyValue().getKey())
                            .containsExactly("PUT watched/a", "DELETE watched/a"));
        }
    }

    @Test
    void aKeyOutlivesItsTimeToLiveWhileItsLeaseIsKeptAlive() {
        long lease = grant(5);
        List<LeaseKeepAliveResponse> renewals = new CopyOnWriteArrayList<>();

        try (var _ = client.getLeaseClient().keepAlive(lease, Observers.observer(renewals::add))) {
            join(
                    kv.put(
                            bytes("alive"),
                            bytes("1"),
                            PutOption.builder().withLeaseId(lease).build()));
            // jetcd renews after a third of the time to live.
            eventually("five renewals", () -> renewals.size() >= 5);
            assertThat(count("alive")).isEqualTo(1);
        }

        eventually("the key expires", () -> count("alive") == 0);
    }

    @Test
    void theSecondToLockWaitsForTheFirstToUnlock() {
        var locks = client.getLockClient();
        ByteSequence first = join(locks.lock(bytes("lock"), grant(600))).getKey();
        var second = locks.lock(bytes("lock"), grant(600));
        eventually("two are in line", () -> count("lock/") == 2);
        assertThat(second).isNotDone();

        join(locks.unlock(first));

        assertThat(join(second).getKey()).isNotEqualTo(first);
        assertThat(count("lock/")).isEqualTo(1);
    }

    @Test
    void anObserverSeesEachLeaderAndWhatItProclaims() {
        Election election = client.getElectionClient();
        ByteSequence name = bytes("vote");
        var observer = new Observer(new CopyOnWriteArrayList<>());
        LeaderKey leader = join(election.campaign(name, grant(600), bytes("a1"))).getLeader();
        election.observe(name, observer);
        observer.await("a1");
        join(election.proclaim(leader, bytes("a2")));
        observer.await("a1", "a2");
        var next = election.campaign(name, grant(600), bytes("b"));
        eventually("two campaign", () -> count("vote/") == 2);
        assertThat(next).isNotDone();

        join(election.resign(leader));

        join(next);
        observer.await("a1", "a2", "b");
        assertThat(join(election.leader(name)).getKv().getValue()).isEqualTo(bytes("b"));
    }

    private record Observer(List<String> seen) implements Election.Listener {
        void await(String... values) {
            assertEventually(() -> assertThat(seen).containsExactly(values));
        }

        @Override
        public void onNext(LeaderResponse response) {
            seen.add(response.getKv().getValue().toString(UTF_8));
        }

        @Override
        public void onError(Throwable failure) {
            seen.add(failure.toString());
        }

        @Override
        public void onCompleted() {
            seen.add("completed");
        }
    }

    private long grant(long seconds) {
        return join(client.getLeaseClient().grant(seconds)).getID();
    }

    private long count(String prefix) {
        return join(kv.get(bytes(prefix), GetOption.builder().isPrefix(true).build())).getCount();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T join(CompletableFuture<T> future) {
        return future.orTimeout(2, TimeUnit.MINUTES).join();
    }
}
