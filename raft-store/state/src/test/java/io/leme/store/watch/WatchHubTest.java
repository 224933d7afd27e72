package io.leme.store.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.error.StoreError;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.watch.ScriptedStore.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WatchHubTest {
    private static final EventSelection EVERYTHING =
            new EventSelection(
                    new KeyInterval(KeyInterval.OPEN_END, KeyInterval.OPEN_END),
                    false,
                    false,
                    false);

    @Test
    void aSpaceCoversOnlyTheKeysOfItsApplications() {
        try (HubUnderTest under = new HubUnderTest()) {
            TenantSpace space = under.hub.space(Bytes.utf8("s/"));

            assertThat(space.covers(KeyInterval.ofPrefix(Bytes.utf8("s/k/")))).isTrue();
            assertThat(space.covers(KeyInterval.single(Bytes.utf8("s/k/a")))).isTrue();
            assertThat(
                            List.of(
                                    KeyInterval.single(Bytes.utf8("s/offset")),
                                    KeyInterval.ofPrefix(Bytes.utf8("s/")),
                                    new KeyInterval(Bytes.utf8("s/k/a"), Bytes.utf8("s/m")),
                                    new KeyInterval(Bytes.utf8("s/k/a"), KeyInterval.OPEN_END)))
                    .noneMatch(space::covers);
        }
    }

    /// A lagging member may apply a hidden revision after the watcher has started.
    @Test
    void aWatcherEndsAtAHiddenEventAlsoIfThatIsNew() {
        try (HubUnderTest under = new HubUnderTest()) {
            var sink = new RecordingSink();
            var keys = new EventSelection(KeyInterval.single(Bytes.utf8("a")), false, false, false);
            under.hub.open(sink).create(new WatcherSpec(7, keys, 2, false, false, 0, 9));
            under.rest();

            under.commit(new Change("a", Optional.of("1")));
            under.rest();

            assertThat(sink.take())
                    .containsExactly(
                            new WatchMessage.Created(7, 1), new WatchMessage.Compacted(7, 9));
        }
    }

    @Test
    void watchersOfASpaceShareEventsWithoutItsPrefix() {
        try (HubUnderTest under = new HubUnderTest()) {
            var stored = new RecordingSink();
            watchEverything(under, stored);
            List<RecordingSink> tenants = List.of(new RecordingSink(), new RecordingSink());
            for (RecordingSink sink : tenants) {
                var keys =
                        new EventSelection(
                                KeyInterval.ofPrefix(Bytes.utf8("s/k/")),
                                false,
                                false,
                                false,
                                under.hub.space(Bytes.utf8("s/")));
                under.hub.open(sink).create(new WatcherSpec(0, keys, 0, false, false));
            }
            under.rest();

            under.commit(new Change("s/k/a", Optional.of("1")));
            under.rest();

            List<byte[]> events =
                    Stream.of(stored, tenants.get(0), tenants.get(1))
                            .map(sink ->
                                    ((WatchMessage.Events) sink.take().getLast())
                                            .batch()
                                            .fields()
                                            .getFirst()
                                            .bytes())
                            .toList();
            assertThat(events.get(1))
                    .isSameAs(events.get(2))
                    .asString(UTF_8)
                    .isEqualTo(new String(events.get(0), UTF_8).replace("s/k/", ""))
                    .doesNotContain("s/k/");
        }
    }

    @Test
    @Tag("slow")
    void aClientThatStopsReadingCostsBoundedMemoryAndMissesNothing() {
        try (HubUnderTest under = new HubUnderTest()) {
            RecordingSink slow = new RecordingSink();
            RecordingSink quick = new RecordingSink();
            HubWatchStream slowStream = watchEverything(under, slow);
            watchEverything(under, quick);
            slow.setReady(false);

            int puts = 60;
            String large = "x".repeat(1 << 20);
            for (int i = 0; i < puts; i++) {
                under.commit(new Change("k" + i, Optional.of(large)));
                under.rest();
            }

            assertThat(eventsOf(quick)).as("nobody waits for the slow one").hasSize(puts);
            assertThat(under.hub.counts().unsynced()).isEqualTo(1);
            assertThat(slowStream.sendQueue.bytes()).isLessThan(2 * WatchSendQueue.MOST_BYTES);
            slow.setReady(true);
            slowStream.ready();
            under.rest();
            assertThat(eventsOf(slow)).hasSize(puts).isSorted();
            assertThat(under.hub.counts().unsynced()).isZero();
        }
    }

    /// Their streams stop reading, each at another revision, and go on together.
    @Test
    @Tag("slow")
    void whoLagsTogetherCostsOneLookIntoHistory() {
        int streams = 10;
        int watchers = 50;
        int puts = 40;
        String large = "x".repeat(1 << 20);
        try (HubUnderTest under = new HubUnderTest()) {
            List<RecordingSink> clients = new ArrayList<>();
            List<HubWatchStream> opened = new ArrayList<>();
            for (int i = 0; i < streams; i++) {
                RecordingSink client = new RecordingSink();
                HubWatchStream stream = watchEverything(under, client);
                for (int more = 1; more < watchers; more++) {
                    stream.create(new WatcherSpec(0, EVERYTHING, 0, false, false));
                }
                clients.add(client);
                opened.add(stream);
            }
            under.rest();
            for (int put = 0; put < puts; put++) {
                clients.get(put % streams).setReady(false);
                under.commit(new Change("k" + put, Optional.of(large)));
                under.rest();
            }
            assertThat(under.hub.counts().unsynced()).isEqualTo(streams * watchers);
            int looksBefore = under.looks.get();

            clients.forEach(client -> client.setReady(true));
            opened.forEach(HubWatchStream::ready);
            under.rest();

            assertThat(under.hub.counts().unsynced()).isZero();
            assertThat(under.looks.get() - looksBefore).isLessThan(streams * watchers / 4);
            for (RecordingSink client : clients) {
                assertThat(eventsByWatcher(client))
                        .hasSize(watchers)
                        .allSatisfy((id, seen) -> assertThat(seen).hasSize(puts).isSorted());
            }
        }
    }

    /// As after a restart of their member.
    @Test
    void whoWatchesAKeyOfItsOwnSharesReadsWithTheOthers() {
        int watchers = 200;
        try (HubUnderTest under = new HubUnderTest()) {
            for (int put = 0; put < 3 * watchers; put++) {
                under.commit(new Change("k" + put % watchers, Optional.of(Integer.toString(put))));
            }
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = under.hub.open(client);
            under.whileHeldUp(() -> {
                for (int i = 0; i < watchers; i++) {
                    Bytes key = Bytes.utf8("k" + i);
                    EventSelection own =
                            new EventSelection(KeyInterval.single(key), false, false, false);
                    stream.create(new WatcherSpec(0, own, 2, false, false));
                }
            });
            under.rest();

            assertThat(under.hub.counts().unsynced()).isZero();
            assertThat(under.looks.get()).isLessThan(10);
            assertThat(eventsByWatcher(client))
                    .hasSize(watchers)
                    .allSatisfy((id, seen) -> assertThat(seen).hasSize(3).isSorted());
        }
    }

    @Test
    void watchersOfOneSelectionShareTheBytes() {
        try (HubUnderTest under = new HubUnderTest()) {
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = watchEverything(under, client);
            stream.create(new WatcherSpec(0, EVERYTHING, 0, false, false));
            under.rest();
            client.take();

            under.commit(new Change("a", Optional.of("1")));
            under.rest();

            List<EventBatch> batches =
                    client.take().stream()
                            .map(message -> ((WatchMessage.Events) message).batch())
                            .toList();
            assertThat(batches).hasSize(2);
            assertThat(batches.get(0)).isSameAs(batches.get(1));
        }
    }

    @Test
    void answersNameThePresentAlsoWhenNobodyIsToldOfIt() {
        try (HubUnderTest under = new HubUnderTest()) {
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = under.hub.open(client);
            for (int i = 0; i < 3; i++) {
                under.commit(new Change("k", Optional.of("v")));
            }
            stream.refuse("no");
            under.rest();
            under.commit(new Change("k", Optional.of("v")));
            stream.create(new WatcherSpec(0, EVERYTHING, -1, false, false));
            under.rest();

            assertThat(client.take()).extracting(WatchMessage::revision).containsExactly(4L, 5L);
        }
    }

    @Test
    void aLargeRevisionComesInPiecesToThoseWhoTakePieces() {
        try (HubUnderTest under = new HubUnderTest()) {
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = under.hub.open(client);
            stream.create(new WatcherSpec(1, EVERYTHING, 0, false, true));
            stream.create(new WatcherSpec(2, EVERYTHING, 0, false, false));
            under.rest();
            client.take();

            Optional<String> large = Optional.of("x".repeat(300 * 1024));
            under.commit(new Change("a", large), new Change("b", large), new Change("c", large));
            under.rest();

            List<WatchMessage.Events> messages =
                    client.take().stream().map(WatchMessage.Events.class::cast).toList();
            assertThat(messages)
                    .filteredOn(message -> message.watchId() == 1)
                    .extracting(WatchMessage.Events::moreOfRevision)
                    .containsExactly(true, true, false);
            assertThat(messages)
                    .filteredOn(message -> message.watchId() == 2)
                    .extracting(message -> message.batch().fields().size())
                    .containsExactly(3);
        }
    }

    @Test
    void aClosedStreamGetsNothingAndLeavesNothing() {
        try (HubUnderTest under = new HubUnderTest()) {
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = watchEverything(under, client);
            under.rest();
            client.take();

            stream.close(() -> {});
            under.commit(new Change("a", Optional.of("1")));
            under.rest();

            assertThat(client.take()).isEmpty();
            assertThat(under.hub.counts()).isEqualTo(new WatchHub.Counts(0, 0, 0));
        }
    }

    @Test
    void watchersBeyondTheBudgetAreRefusedUntilOthersEnd() {
        try (HubUnderTest under = new HubUnderTest()) {
            Bytes key = Bytes.wrap(new byte[(int) (under.hub.memory().limit() / 12)]);
            var selection = new EventSelection(KeyInterval.single(key), false, false, false);
            var large = new WatcherSpec(0, selection, 0, false, false);
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = under.hub.open(client);
            for (int i = 0; i < 11; i++) {
                stream.create(large);
            }
            stream.cancel(0);
            stream.create(large);
            under.rest();

            assertThat(client.take().subList(9, 13))
                    .containsExactly(
                            new WatchMessage.Created(9, 1),
                            new WatchMessage.Refused(StoreError.TOO_MANY_WATCHERS.text(), 1),
                            new WatchMessage.Canceled(0, 1),
                            new WatchMessage.Created(10, 1));
            assertThat(under.hub.counts().watchers()).isEqualTo(10);

            stream.close(() -> {});
            under.rest();
            assertThat(under.hub.memory().used()).isZero();
            assertThat(under.hub.memory().refusals()).isOne();
        }
    }

    @Test
    void aClientMaySendItsNextRequestWhenTheLastIsDealtWith() {
        try (HubUnderTest under = new HubUnderTest()) {
            RecordingSink client = new RecordingSink();
            HubWatchStream stream = watchEverything(under, client);
            stream.cancel(17);
            stream.requestProgress();
            under.rest();

            assertThat(client.asked()).isEqualTo(3);
        }
    }

    @Test
    void theFirstWatcherOfPreviousValuesGetsThoseThatWereLeftOut() {
        try (HubUnderTest under = new HubUnderTest()) {
            watchEverything(under, new RecordingSink());
            under.commit(new Change("a", Optional.of("1")));
            assertThat(under.hub.needsPreviousValue(Bytes.utf8("a"))).isFalse();
            Event whole =
                    under.store
                            .commit(List.of(new Change("a", Optional.of("2"))))
                            .events()
                            .getFirst();
            var lacking = new Event(whole.kind(), whole.kv(), Optional.empty());

            RecordingSink client = new RecordingSink();
            HubWatchStream stream = under.hub.open(client);
            var selection = new EventSelection(EVERYTHING.range(), false, false, true);
            stream.create(new WatcherSpec(1, selection, 0, false, false));
            under.hub.changed(List.of(new RevisionEvents(3, List.of(lacking), true)));
            under.rest();

            assertThat(under.hub.needsPreviousValue(Bytes.utf8("a"))).isTrue();
            var events = (WatchMessage.Events) client.take().getLast();
            assertThat(TextEvents.read(TextEvents.encoded(events.batch())))
                    .isEqualTo("PUT a=2 (was 1) @3");
            stream.cancel(1);
            under.rest();
            assertThat(under.hub.needsPreviousValue(Bytes.utf8("a"))).isFalse();
        }
    }

    private static HubWatchStream watchEverything(HubUnderTest under, WatchSink sink) {
        HubWatchStream stream = under.hub.open(sink);
        stream.create(new WatcherSpec(0, EVERYTHING, 0, false, false));
        under.rest();
        return stream;
    }

    /// Revisions of the events that were received, one for each event.
    private static List<Long> eventsOf(RecordingSink client) {
        return eventsOf(client.take());
    }

    private static List<Long> eventsOf(List<WatchMessage> messages) {
        List<Long> revisions = new ArrayList<>();
        for (WatchMessage message : messages) {
            if (message instanceof WatchMessage.Events events) {
                TextEvents.encoded(events.batch())
                        .forEach(event -> revisions.add(revisionOf(event)));
            }
        }
        return revisions;
    }

    private static Map<Long, List<Long>> eventsByWatcher(RecordingSink client) {
        return client.take().stream()
                .filter(WatchMessage.Events.class::isInstance)
                .collect(
                        Collectors.groupingBy(
                                WatchMessage::watchId,
                                Collectors.collectingAndThen(
                                        Collectors.toList(), WatchHubTest::eventsOf)));
    }

    /// What stands behind the last "@"; large events are not made text.
    private static long revisionOf(byte[] event) {
        int from = event.length;
        while (event[from - 1] != '@') {
            from--;
        }
        return Long.parseLong(new String(event, from, event.length - from, StandardCharsets.UTF_8));
    }
}
