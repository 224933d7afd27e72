package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.OmittedEvents;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.watch.ScriptedStore.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The tests run each read of history themselves, and count reads and rows.
class CatchUpTest {
    private final Queue<Runnable> reads = new ConcurrentLinkedQueue<>();
    @AutoClose private final HubUnderTest under = new HubUnderTest(reads::add);
    private final RecordingSink client = new RecordingSink();
    private final HubWatchStream stream = under.hub.open(client);

    @Test
    void onlyTheFirstWatcherOfQuietKeysReadsTheEventsOfOthers() {
        fill(200, 100, i -> "/churn/" + i, "");
        fill(1, 1, _ -> "/quiet/a", "");
        stream.create(spec(key("/other"), 2));
        finish();
        under.store.rows.set(0);

        stream.create(spec(prefix("/quiet"), 2));
        stream.create(spec(key("/churn/5000x"), 2));
        finish();

        assertThat(events(client.take(), 1)).containsExactly("PUT /quiet/a= @202");
        assertThat(under.store.rows).hasValueLessThan(600);
    }

    @Test
    void thousandsOfWatchersShareOnePass() {
        fill(50, 100, i -> "k" + i, "");
        stream.create(spec(key("none"), 2));
        under.rest();
        IntStream.range(0, 5000).forEach(i -> stream.create(spec(key("k" + i * 7919 % 5000), 2)));
        finish();

        assertThat(client.take()).filteredOn(WatchMessage.Events.class::isInstance).hasSize(5000);
        assertThat(under.store.rows).hasValue(2 * 5000);
    }

    @Test
    void thousandsOfWatchersOfQuietKeysSkipTheEventsOfOthers() {
        fill(200, 100, i -> "/churn/" + i, "");
        stream.create(spec(key("/other"), 2));
        finish();
        under.store.rows.set(0);

        under.whileHeldUp(() -> {
            stream.create(spec(key("/churn/700"), 2));
            stream.create(spec(prefix("/churn/1999"), 2));
            IntStream.range(0, 5000).forEach(i -> stream.create(spec(key("/churn/" + i + "x"), 2)));
        });
        finish();

        List<WatchMessage> messages = client.take();
        assertThat(events(messages, 1)).containsExactly("PUT /churn/700= @9");
        assertThat(events(messages, 2)).hasSize(11);
        assertThat(under.store.rows).hasValueLessThan(5000);
    }

    @Test
    void aConnectionGetsItsTurnWhileOthersAreFurtherBehind() {
        fill(4000, 1, _ -> "k", "x".repeat(2000));
        for (int i = 0; i < 5; i++) {
            under.hub.open(new RecordingSink("neighbour")).create(spec(key("k"), 2));
        }
        under.rest();
        stream.create(spec(key("k"), 4001));
        for (int i = 0; i < 3; i++) {
            under.rest();
            reads.remove().run();
        }
        under.rest();

        assertThat(events(client.take(), 0)).hasSize(1);
        assertThat(under.hub.counts().unsynced()).isEqualTo(5);
    }

    @Test
    void writesDuringAReadNeedNoFurtherRead() {
        fill(1, 1, _ -> "k", "old");
        stream.create(spec(key("k"), 2));
        under.rest();
        under.whileHeldUp(() -> {
            under.store.afterNextOpen(() -> fill(1, 1, _ -> "k", "new"));
            reads.remove().run();
        });
        under.rest();

        assertThat(reads).isEmpty();
        assertThat(events(client.take(), 0)).containsExactly("PUT k=old @2", "PUT k=new @3");
    }

    @Test
    void aDiscardedHistoryHidesNoEventOfTheNextOne() {
        fill(10, 100, i -> "old" + i, "");
        stream.create(spec(key("new"), 2));
        finish();
        under.store.clear();
        under.hub.historyBroken();
        under.rest();
        fill(1, 1, _ -> "new", "");
        stream.create(spec(key("new"), 2));
        finish();

        assertThat(events(client.take(), 1)).containsExactly("PUT new= @2");
    }

    @Test
    void aRevisionBeyondTheMemoryEndsOnlyWatchersThatNeedMuchOfIt() {
        fill(1, 1000, i -> "k" + i, "");
        var all = new HubWatcher(0, stream, spec(prefix("k"), 2), 2);
        var one = new HubWatcher(1, stream, spec(key("k999"), 2), 2);
        var read = new HistoryRead(List.of(all, one), new TextEvents(), 10_000);

        read.run(under.store.open(), new HistoryIndex(0));

        assertThat(read.result(0)).isEqualTo(new HistoryRead.Result.Compacted(3));
        assertThat(((HistoryRead.Result.Chunk) read.result(1)).pieces()).hasSize(1);
    }

    @Test
    void randomWatchersGetEachOfTheirEventsOnceAndInOrder() {
        var random = new Random(1);
        IntFunction<String> keys = _ -> "/" + random.nextInt(900) + "/" + random.nextInt(5);
        fill(2500, 4, keys, "");
        List<WatcherSpec> specs = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            String key = keys.apply(0);
            KeyInterval range =
                    i % 3 == 0 ? key(key) : prefix(key.substring(0, key.length() - i % 4));
            specs.add(spec(range, random.nextInt(1, 2600)));
            stream.create(specs.getLast());
            if (random.nextInt(3) == 0) {
                under.rest();
                under.store.afterNextOpen(() -> fill(10, 4, keys, ""));
                Optional.ofNullable(reads.poll()).ifPresent(Runnable::run);
            }
        }
        finish();

        List<WatchMessage> messages = client.take();
        List<RevisionEvents> history =
                under.store.open().history(_ -> true, 1, 9999, 9999, false).revisions();
        for (int id = 0; id < specs.size(); id++) {
            WatcherSpec spec = specs.get(id);
            assertThat(events(messages, id))
                    .isEqualTo(
                            history.stream()
                                    .filter(each -> each.revision() >= spec.startRevision())
                                    .flatMap(each -> each.events().stream())
                                    .filter(each ->
                                            spec.selection().range().contains(each.kv().key()))
                                    .map(each -> text(new TextEvents().encode(each, false)))
                                    .toList());
        }
    }

    @Test
    void omittedEventsAreReadFromHistoryAndDisturbNoWatcherOfOtherKeys() {
        stream.create(spec(key("/config"), 0));
        stream.create(spec(prefix("/old/"), 0));
        under.rest();
        RevisionEvents large = under.store.commit(List.of(new Change("/old/a", Optional.of(""))));
        var omitted = new OmittedEvents();
        large.events().forEach(omitted::add);
        under.hub.changed(List.of(new RevisionEvents(large.revision(), omitted)));
        under.rest();
        assertThat(under.hub.counts().unsynced()).isOne();
        fill(1, 1, _ -> "/old/b", "");
        fill(1, 1, _ -> "/config", "");
        finish();

        List<WatchMessage> messages = client.take();
        assertThat(events(messages, 0)).containsExactly("PUT /config= @4");
        assertThat(events(messages, 1)).containsExactly("PUT /old/a= @2", "PUT /old/b= @3");
    }

    @Test
    void watchersThatResumeBeforeALargeRevisionShareItsEvents() {
        fill(100, 1, _ -> "/other", "");
        fill(1, 50_000, i -> "/jobs/" + i, "");
        for (int i = 0; i < 100; i++) {
            stream.create(spec(prefix("/jobs/"), 2 + i));
            // Otherwise the hub's timing would decide which watchers share a read.
            under.rest();
        }
        finish();

        List<EventBatch> batches =
                client.take().stream()
                        .filter(WatchMessage.Events.class::isInstance)
                        .map(message -> ((WatchMessage.Events) message).batch())
                        .toList();
        assertThat(batches).hasSize(100).allMatch(batch -> batch.fields().size() == 50_000);
        assertThat(batches.stream().distinct().count()).isLessThan(10);
    }

    @Test
    void syncedWatchersOfManyOverlappingRangesGetALargeRevisionFromHistory() {
        for (int i = 0; i < 60; i++) {
            stream.create(spec(new KeyInterval(Bytes.utf8("a" + i), Bytes.utf8("z")), 0));
        }
        under.rest();
        fill(1, 5000, i -> "k" + i, "");
        under.rest();
        assertThat(under.hub.counts().unsynced()).isPositive();
        finish();

        List<WatchMessage> messages = client.take();
        IntStream.range(0, 60).forEach(id -> assertThat(events(messages, id)).hasSize(5000));
    }

    private void finish() {
        for (under.rest(); !reads.isEmpty(); under.rest()) {
            reads.remove().run();
        }
        assertThat(under.hub.counts().unsynced()).isZero();
    }

    private void fill(int revisions, int puts, IntFunction<String> keys, String value) {
        for (int i = 0; i < revisions; i++) {
            under.commit(
                    IntStream.range(i * puts, (i + 1) * puts)
                            .mapToObj(n -> new Change(keys.apply(n), Optional.of(value)))
                            .toArray(Change[]::new));
        }
    }

    private static List<String> events(List<WatchMessage> messages, long id) {
        List<String> texts = new ArrayList<>();
        for (WatchMessage message : messages) {
            if (message instanceof WatchMessage.Events events && events.watchId() == id) {
                TextEvents.encoded(events.batch()).forEach(event -> texts.add(text(event)));
            }
        }
        return texts;
    }

    private static String text(byte[] event) {
        return new String(event, StandardCharsets.UTF_8);
    }

    private static KeyInterval key(String key) {
        return KeyInterval.single(Bytes.utf8(key));
    }

    private static KeyInterval prefix(String prefix) {
        return KeyInterval.ofPrefix(Bytes.utf8(prefix));
    }

    private static WatcherSpec spec(KeyInterval range, long from) {
        return new WatcherSpec(
                0, new EventSelection(range, false, false, false), from, false, false);
    }
}
