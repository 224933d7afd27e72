package io.leme.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.watch.ScriptedStore.Change;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The watches of one connection leave time and memory to others.
class WatchNeighbourTest {
    @AutoClose private final HubUnderTest under = new HubUnderTest();
    private final RecordingSink client = new RecordingSink("neighbour");
    private final HubWatchStream neighbour = under.hub.open(client);
    private final AtomicInteger watchersMeanwhile = new AtomicInteger();

    @Test
    void othersWaitBehindFewRequestsOfAConnection() {
        under.whileHeldUp(() -> {
            for (int i = 0; i < 500; i++) {
                under.hub.open(client).create(spec("k", false));
            }
            countWatchersNext();
        });
        under.rest();

        assertThat(watchersMeanwhile).hasValue(WatchConnection.MAX_QUEUED_TASKS);
        assertThat(under.hub.counts().watchers()).isEqualTo(500);
    }

    @Test
    void aLargeStreamEndsInStepsAndGetsNothingMeanwhile() {
        watch(2000, spec("k", false));
        under.whileHeldUp(() -> {
            neighbour.close(() -> {});
            put("k", 1);
            countWatchersNext();
        });
        under.rest();

        assertThat(watchersMeanwhile).hasValue(2000 - HubEventLoop.WATCHERS_PER_TASK);
        assertThat(client.take()).isEmpty();
        assertThat(under.hub.memory().used()).isZero();
    }

    @Test
    void aConnectionCannotTakeAllWatcherMemory() {
        Bytes key = Bytes.wrap(new byte[(int) (under.hub.memory().limit() / 20)]);
        WatcherSpec large = spec(KeyInterval.single(key), false);
        watch(20, large);
        under.hub.open(new RecordingSink("neighbour")).create(large);
        under.rest();
        assertThat(under.hub.counts().watchers()).isEqualTo(17);

        under.hub.open(new RecordingSink()).create(large);
        under.rest();
        assertThat(under.hub.counts().watchers()).isEqualTo(18);
    }

    @Test
    void overlappingRangesShortenARound() {
        for (int i = 0; i < 1000; i++) {
            neighbour.create(spec(new KeyInterval(Bytes.utf8("a"), Bytes.utf8("z" + i)), false));
        }
        under.rest();
        client.take();
        under.whileHeldUp(() -> {
            for (int i = 0; i < 60; i++) {
                put("k", 1);
            }
        });
        under.rest();

        assertThat(client.take())
                .filteredOn(message -> message.watchId() == 0)
                .extracting(message -> ((WatchMessage.Events) message).batch().fields().size())
                .containsExactly(50, 10);
    }

    @Test
    void previousValuesAreNeededOnlyForKeysWhoseWatchersAskForThem() {
        watch(2, spec("a", true));
        watch(1, spec("b", false));
        watch(1, spec("c", true));
        neighbour.cancel(0);
        under.rest();
        assertThat(under.hub.needsPreviousValue(Bytes.utf8("a1"))).isTrue();
        assertThat(under.hub.needsPreviousValue(Bytes.utf8("b1"))).isFalse();

        neighbour.cancel(1);
        under.rest();
        assertThat(under.hub.needsPreviousValue(Bytes.utf8("a1"))).isFalse();
    }

    private void countWatchersNext() {
        under.hub.run(() -> watchersMeanwhile.set(under.hub.counts().watchers()));
    }

    private void put(String key, int bytes) {
        under.commit(new Change(key, Optional.of("x".repeat(bytes))));
    }

    private void watch(int watchers, WatcherSpec spec) {
        for (int i = 0; i < watchers; i++) {
            neighbour.create(spec);
        }
        under.rest();
        client.take();
    }

    private static WatcherSpec spec(String prefix, boolean withPrevious) {
        return spec(KeyInterval.ofPrefix(Bytes.utf8(prefix)), withPrevious);
    }

    private static WatcherSpec spec(KeyInterval range, boolean withPrevious) {
        return new WatcherSpec(
                0, new EventSelection(range, false, false, withPrevious), 0, false, false);
    }
}
