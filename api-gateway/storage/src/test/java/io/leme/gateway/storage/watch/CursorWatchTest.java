package io.leme.gateway.storage.watch;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.gateway.storage.StorageSamples.selection;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.WatchedPods.Pod;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CursorWatchTest {
    private static final long READ_BACK_BYTES = 16_000;
    private static final Duration LIFETIME = Duration.ofMinutes(10);

    private final WatchedPods pods = new WatchedPods(READ_BACK_BYTES);
    private final AtomicInteger told = new AtomicInteger();

    @AfterEach
    void close() {
        pods.close();
    }

    @Test
    void aReaderThatPollsIsToldOnceAfterItFoundNothing() {
        ObjectWatch watch = open("");
        write("n1", 1);
        assertThat(told).hasValue(0);
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Changed.class);
        assertThat(watch.poll()).isNull();

        write("n1", 2);

        assertThat(told).hasValue(1);
    }

    @Test
    void aReaderThatPollsIsToldOfTheEnd() {
        ObjectWatch watch = open("");
        assertThat(watch.poll()).isNull();

        watch.close();

        assertThat(told).hasValue(1);
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Ended.class);
    }

    @Test
    void aReaderThatPollsKnowsWhenToPollAgain() {
        ObjectWatch watch = open("");
        advance(Duration.ofSeconds(59));
        assertThat(watch.poll()).isNull();
        assertThat(Duration.ofNanos(watch.nanosToNext())).hasSeconds(1);

        advance(Duration.ofSeconds(1));
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Bookmark.class);
        assertThat(Duration.ofNanos(watch.nanosToNext())).hasSeconds(60);
    }

    @Test
    void theLastBookmarkComesShortlyBeforeTheEnd() {
        ObjectWatch watch = open("");
        advance(LIFETIME.minusSeconds(3));
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Bookmark.class);

        advance(Duration.ofSeconds(1));
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Bookmark.class);
        assertThat(watch.poll()).isNull();

        advance(Duration.ofSeconds(2));
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Ended.class);
    }

    @Test
    void whatWasReadBackIsReleasedAfterTenSeconds() throws InterruptedException {
        ObjectWatch watch = open("");
        write("n1", 2);
        pods.history.shrinkTo(0);
        assertThat(revisionOf(watch.next())).isEqualTo(2);
        assertThat(revisionOf(watch.next())).isEqualTo(3);
        eventually(() -> pods.catchUp.bytes() > 0);

        advance(Duration.ofSeconds(9));
        pods.catchUp.sweep();
        assertThat(pods.catchUp.bytes()).isPositive();

        advance(Duration.ofSeconds(1));
        pods.catchUp.sweep();
        assertThat(pods.catchUp.bytes()).isZero();
        eventually(() -> pods.keys.openFeeds() == 0);
    }

    @Test
    void theWatchOfAnotherNodeIsNotWokenAndNeedsNoHistory() {
        ObjectWatch other = open("spec.nodeName=n2");
        assertThat(other.poll()).isNull();
        write("n1", 5);
        assertThat(told).hasValue(0);

        write("n2", 1);
        pods.history.shrinkTo(0);

        assertThat(other.poll()).isInstanceOf(WatchSignal.Changed.class);
        assertThat(other.poll()).isNull();
        assertThat(pods.catchUp.bytes()).isZero();
    }

    @Test
    void watchesShareWhatTheStoreSupplies() throws InterruptedException {
        ObjectWatch one = open("");
        ObjectWatch other = open("");
        write("n1", 2);
        pods.history.shrinkTo(0);

        assertThat(one.next()).isSameAs(other.poll());
        assertThat(one.next()).isInstanceOf(WatchSignal.Changed.class).isSameAs(other.poll());
    }

    @Test
    void hundredsOfStalledWatchesHoldLittleAndGoOn() throws InterruptedException {
        List<ObjectWatch> watches = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            watches.add(open(""));
            write("n1", 1);
        }
        write("n1", 1);
        pods.history.shrinkTo(0);
        assertThat(pods.keys.openFeeds()).isZero();

        for (int i = 0; i < watches.size(); i++) {
            assertThat(revisionOf(watches.get(i).next())).isEqualTo(i + 2);
            assertThat(revisionOf(watches.get(i).next())).isEqualTo(i + 3);
            assertThat(pods.catchUp.bytes()).isLessThanOrEqualTo(READ_BACK_BYTES);
        }

        pods.close();
        eventually(() -> pods.keys.openFeeds() == 0);
    }

    @Test
    void aWatchThatIsBehindEndsWithItsLifetimeButNotWithinItsState() {
        write("n1", 3);
        var query =
                new WatchQuery(
                        SelectionPredicate.EVERYTHING,
                        new WatchQuery.Start.WithState(new ReadVersion.Any(), true),
                        true,
                        Duration.ZERO);
        ObjectWatch watch = pods.watches.open(query, List.of(pod("n1").at(2)), 2);

        assertThat(revisionOf(watch.poll())).isEqualTo(2);
        assertThat(watch.poll()).isEqualTo(new WatchSignal.Bookmark(2, true));
        assertThat(watch.poll()).isInstanceOf(WatchSignal.Ended.class);
    }

    @Test
    void anUnreadableValueInTheGapExpiresTheWatch() throws InterruptedException {
        ObjectWatch watch = open("");
        var _ = pods.keys.put("/registry/pods/a/x", new byte[] {'?'}, 0);
        pods.watches.skipTo(pods.keys.revision());

        assertThat(watch.next())
                .isEqualTo(new WatchSignal.Failed(ApiErrors.tooOldResourceVersion(1, 2).status()));
    }

    private ObjectWatch open(String fields) {
        long now = pods.history.revision();
        var query =
                new WatchQuery(
                        selection("", "", fields), new WatchQuery.Start.After(now), true, LIFETIME);
        ObjectWatch watch = pods.watches.open(query, List.of(), now);
        watch.whenReady(told::incrementAndGet);
        return watch;
    }

    private void advance(Duration time) {
        pods.nanos.addAndGet(time.toNanos());
    }

    private void write(String node, int times) {
        for (int i = 0; i < times; i++) {
            pods.put(pod(node));
        }
        pods.follow(pods.keys.revision());
    }

    private static Pod pod(String node) {
        return new Pod(new NamespacedName("a", node), "red", node);
    }

    private static long revisionOf(WatchSignal signal) {
        return ((WatchSignal.Changed) signal).object().resourceVersion();
    }
}
