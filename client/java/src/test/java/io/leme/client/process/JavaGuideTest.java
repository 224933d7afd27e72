package io.leme.client.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.concurrency.Candidate;
import io.leme.client.concurrency.Leadership;
import io.leme.client.concurrency.LockHold;
import io.leme.client.concurrency.RegisteredKey;
import io.leme.client.concurrency.Session;
import io.leme.client.concurrency.Stm;
import io.leme.client.config.CallObserver;
import io.leme.client.error.StoreException;
import io.leme.client.fake.FunctionSubscriber;
import io.leme.client.fake.RecordedWatch;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Locator;
import io.leme.client.history.Moment;
import io.leme.client.kv.Author;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.Txn;
import io.leme.client.lease.LeaseKeepAlive;
import io.leme.client.watch.ListWatchListener;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the examples of `docs/store/java-client.md`.
@Tag("process")
final class JavaGuideTest extends SharedEtcdTestBase {
    private static final Path SOURCES = SourceTree.path("client/java/src/test/java");
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private final ByteSequence key = ByteSequence.utf8("key");
    private final ByteSequence value = ByteSequence.utf8("1");

    private final ConcurrentLinkedQueue<String> logged = new ConcurrentLinkedQueue<>();

    private void log(String line) {
        logged.add(line);
    }

    /// The first example has a fixed address.
    @Test
    void theGuideShowsWhatRunsHere() throws IOException {
        String guide = Files.readString(SourceTree.path("docs/store/java-client.md"));
        String source =
                Files.readString(SOURCES.resolve("io/leme/client/process/JavaGuideTest.java"));
        List<String> examples =
                EXAMPLE.matcher(guide).results().skip(1).map(JavaGuideTest::code).toList();

        assertThat(examples).hasSizeGreaterThan(7);
        assertThat(examples).allSatisfy(example -> assertThat(code(source)).contains(example));
    }

    private static String code(MatchResult example) {
        return code(example.group(1));
    }

    /// Without white space, which differs with the indentation.
    private static String code(String text) {
        return text.replaceAll("\\s+", "");
    }

    @Test
    void keysAndTransactions() {
        client.kv().put(key, value);
        Optional<KeyValue> found = client.kv().get(key).first();
        assertThat(found.orElseThrow().value()).isEqualTo(value);

        long revision = client.kv().get(key).first().orElseThrow().modRevision();
        Txn update =
                Txn.when(Compare.unchangedSince(key, revision)).then(Operation.put(key, value));
        boolean updated = client.kv().txn(update).succeeded();
        assertThat(updated).isTrue();

        int next =
                Stm.run(
                        client.kv(),
                        keys -> {
                            int count =
                                    keys.get(key)
                                                    .map(ByteSequence::toUtf8)
                                                    .map(Integer::parseInt)
                                                    .orElse(0)
                                            + 1;
                            keys.put(key, ByteSequence.utf8(String.valueOf(count)));
                            return count;
                        });
        assertThat(next).isEqualTo(2);
    }

    @Test
    void leasesLocksAndElections() throws InterruptedException {
        long lease = client.leases().grant(10).id();
        client.kv().put(key, value, PutOptions.standard().withLease(lease));
        LeaseKeepAlive renewal = client.leases().keepAlive(lease, cause -> log("lost: " + cause));
        renewal.close();

        try (Session session = Session.open(client, 10);
                LockHold hold = session.lock("reports").acquire()) {
            Txn guarded = Txn.when(hold.stillHeld()).then(Operation.put(key, value));
            client.kv().txn(guarded);
        }
        assertThat(client.kv().get(key).first().orElseThrow().lease()).isZero();

        Session session = Session.open(client, 10);
        Leadership leadership = session.election("scheduler").campaign(value);
        Optional<KeyValue> leader = session.election("scheduler").leader();
        assertThat(leader.orElseThrow().value()).isEqualTo(value);
        leadership.close();
        session.close();
        assertThat(logged).isEmpty();
    }

    @Test
    void recipesThatOutliveTheirSession() {
        RegisteredKey registered = RegisteredKey.start(client, key, value, 10);
        Candidate candidate =
                Candidate.start(
                        client,
                        "scheduler",
                        value,
                        10,
                        leadership -> {
                            log("leading");
                            leadership.lost().get();
                        });

        try (registered;
                candidate) {
            assertThat(client.kv().get(key).first()).isPresent();
            assertEventually(() -> assertThat(logged).containsExactly("leading"));
        }
    }

    @Test
    void etcdIgnoresAuthorsAndHasNoHistory() {
        Author author = new Author("alice", "reports/1.2", "update", "", "");
        client.kv().txn(Txn.of(Operation.put(key, value)), author);

        assertThat(client.kv().get(key).first().orElseThrow().value()).isEqualTo(value);
        assertThatThrownBy(this::logChanges).hasMessageContaining("UNIMPLEMENTED, REJECTED");
    }

    private void logChanges() {
        Moment then =
                client.history().locate(Locator.time(Instant.now().minusSeconds(3600))).found();
        ChangesQuery query =
                ChangesQuery.of(KeyRange.single(key))
                        .between(then == null ? 0 : then.revision() + 1, 0);
        ChangesPage page = client.history().changes(query);
        page.changes().forEach(change -> log(change.event().type() + " " + change.stamp()));
    }

    @Test
    void eventsAsAPublisher() {
        long revision = client.kv().put(key, value).revision();

        WatchRequest request = WatchRequest.of(KeyRange.prefix(key)).withStartRevision(revision);
        Flow.Publisher<WatchEvent> events = client.watches().publisher(request);

        RecordedWatch seen = new RecordedWatch();
        var subscriber = new FunctionSubscriber(seen::onEvent, new CompletableFuture<>());
        subscriber.subscribeTo(events).request(1);
        assertEventually(() -> assertThat(seen.unread()).containsExactly("put key=1@" + revision));
    }

    @Test
    void eventsForALambda() {
        Watcher watcher =
                client.watches()
                        .watch(
                                KeyRange.prefix(key),
                                event -> log(event.type() + " " + event.kv().key()));
        watcher.created().join();

        client.kv().put(key, value);
        assertEventually(() -> assertThat(logged).containsExactly("PUT key"));
    }

    @Test
    void aCopyOfAPrefix() {
        client.kv().put(key, value);

        Map<ByteSequence, KeyValue> copy = new ConcurrentHashMap<>();
        ListWatchListener listener =
                new ListWatchListener() {
                    @Override
                    public void onList(List<KeyValue> kvs, long revision) {
                        kvs.forEach(kv -> copy.put(kv.key(), kv));
                        copy.values().retainAll(Set.copyOf(kvs));
                    }

                    @Override
                    public void onEvents(WatchBatch batch) {
                        for (WatchEvent event : batch.events()) {
                            switch (event.type()) {
                                case PUT -> copy.put(event.kv().key(), event.kv());
                                case DELETE -> copy.remove(event.kv().key());
                            }
                        }
                    }

                    @Override
                    public void onError(StoreException error) {
                        log("ended: " + error);
                    }
                };
        Watcher watcher = client.watches().listAndWatch(KeyRange.prefix(key), listener);

        watcher.created().join();
        assertThat(copy).containsOnlyKeys(key);
        client.kv().delete(key);
        eventually(copy::isEmpty);
    }

    @Test
    void anObservedElection() throws InterruptedException {
        try (Session session = Session.open(client, 600)) {
            Watcher watcher =
                    session.election("scheduler")
                            .observe(
                                    leader ->
                                            log(
                                                    leader.map(kv -> kv.value().toUtf8())
                                                            .orElse("nobody")),
                                    error -> log("ended: " + error));

            watcher.created().join();
            try (Leadership leadership = session.election("scheduler").campaign(value)) {
                leadership.proclaim(ByteSequence.utf8("2"));
            }
            assertEventually(
                    () -> assertThat(logged).containsExactly("nobody", "1", "2", "nobody"));
        }
    }

    @Test
    void observedCalls() {
        CallObserver observer =
                (method, endpoint) -> {
                    long start = System.nanoTime();
                    return code ->
                            log(method + " took " + (System.nanoTime() - start) + " ns: " + code);
                };
        try (LemeClient observed =
                LemeClient.builder().endpoints(etcd.endpoint()).observer(observer).build()) {
            observed.kv().put(key, value);
        }
        assertThat(logged).last().asString().matches("etcdserverpb.KV/Put took \\d+ ns: null");
    }
}
