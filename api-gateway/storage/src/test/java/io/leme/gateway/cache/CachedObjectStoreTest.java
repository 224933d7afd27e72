package io.leme.gateway.cache;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStoreContract;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StorageSamples;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CachedObjectStoreTest extends ObjectStoreContract {
    /// Of reads that are expected to succeed, however slow the machine is.
    private static final Duration PATIENT = Duration.ofMinutes(4);

    /// Of reads that are expected to fail.
    private static final Duration HASTY = Duration.ofMillis(50);

    private final HeapKeySpace keys = new HeapKeySpace();
    private final CachedObjectStores stores =
            new CachedObjectStores(
                    keys::objectStore,
                    settings(PATIENT),
                    indexes(),
                    new MemoryBudget(12 << 20, System::nanoTime),
                    System::nanoTime);
    private final ObjectStore store = stores.open(TYPE);

    IndexSettings indexes() {
        return IndexSettings.IN_MEMORY;
    }

    @AfterEach
    void close() {
        stores.close();
    }

    @Override
    protected ObjectStore store() {
        return store;
    }

    @Override
    protected void compact() {
        keys.compact(keys.revision());
    }

    @Test
    void aGetReturnsACachedStateOnlyWhileTheStoreHasIt() {
        var below = new KeyObjectStore(keys, TYPE, System::nanoTime);
        var recent = new ReadVersion.MostRecent();
        ApiObject red = create("default", "a", "red");
        assertThat(below.get(red.name(), recent, red)).containsSame(red);

        paint("default", "a", "blue");
        assertThat(below.get(red.name(), recent, red).orElseThrow().resourceVersion())
                .isGreaterThan(red.resourceVersion());

        deleteFrom(store, red.name());
        assertThat(below.get(red.name(), recent, red)).isEmpty();
    }

    @Test
    void theCountOfChangesGrowsWhenADeletionIsVisible() {
        LongSupplier count = stores.changeCountOf(TYPE.resource());
        ApiObject red = create("default", "a", "red");
        store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));
        long before = count.getAsLong();

        deleteFrom(store, red.name());
        eventually(() -> count.getAsLong() > before);

        assertThat(store.get(red.name(), new ReadVersion.Any())).isEmpty();
    }

    @Test
    void aListReachesRevisionsThatOtherTypesMade() {
        create("default", "a", "red");
        long others = keys.touch("/registry/secrets/default/x");

        ObjectPage page = store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));

        assertThat(page.resourceVersion()).isGreaterThanOrEqualTo(others);
    }

    @Test
    void aQuietTypeLearnsHowFarTheStoreIs() throws InterruptedException {
        ApiObject before = create("default", "a", "red");
        try (ObjectWatch watch =
                watchAfter(before.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            paint("default", "a", "blue");
            assertThat(next(watch)).as("the feed runs").isEqualTo("MODIFIED default/a blue");
        }
        long others = keys.touch("/registry/secrets/default/x");

        stores.requestProgress();

        ListQuery inMemory =
                new ListQuery(SelectionPredicate.EVERYTHING, new ReadVersion.Any(), 0, "");
        eventually(() -> store.list(inMemory).resourceVersion() >= others);
    }

    @Test
    void pagesOfAQuietTypeGoOnAfterACompaction() {
        create("default", "a", "red");
        long last = create("default", "b", "red").resourceVersion();
        store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));
        keys.touch("/registry/secrets/default/x");
        compact();

        ReadVersion known = new ReadVersion.NotOlderThan(last);
        ObjectPage first = store.list(new ListQuery(SelectionPredicate.EVERYTHING, known, 1, ""));
        ObjectPage second =
                store.list(
                        new ListQuery(
                                SelectionPredicate.EVERYTHING, known, 1, first.continueToken()));

        assertThat(names(first)).containsExactly("default/a");
        assertThat(names(second)).containsExactly("default/b");
    }

    @Test
    void aRevisionOfTheFutureIsWaitedForAndThenRefused() {
        ListQuery future =
                new ListQuery(
                        SelectionPredicate.EVERYTHING, new ReadVersion.NotOlderThan(999), 0, "");

        try (CachedObjectStores hasty = hastyStores()) {
            ObjectStore warm = hasty.open(TYPE);
            eventually(hasty::isReady);

            ApiStatus refused = refusalOf(() -> warm.list(future));
            assertThat(refused.code()).isEqualTo(504);
            assertThat(refused.message())
                    .startsWith("Timeout: Too large resource version: 999, current: ");
            assertThat(refused.details().causes().getFirst().reason())
                    .isEqualTo("ResourceVersionTooLarge");
        }
    }

    @Test
    void aWatchFromBeforeTheHistoryIsServedByTheStoreUntilThatCompacts()
            throws InterruptedException {
        eventually(stores::isReady);
        ApiObject first = create("default", "a", "red");
        for (int i = 0; i < 20; i++) {
            paint("default", "a", "red" + i);
        }
        assertThat(stores.awaitDelivered(keys.revision(), PATIENT)).isTrue();

        try (ObjectWatch watch =
                watchAfter(first.resourceVersion() + 5, SelectionPredicate.EVERYTHING)) {
            assertThat(next(watch)).isEqualTo("MODIFIED default/a red5");
        }
        compact();

        try (ObjectWatch watch =
                watchAfter(first.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Failed.class,
                            failed -> {
                                assertThat(failed.status().code()).isEqualTo(410);
                                assertThat(failed.status().message())
                                        .startsWith(
                                                "too old resource version: "
                                                        + first.resourceVersion()
                                                        + " (");
                            });
            assertThat(watch.next()).isInstanceOf(WatchSignal.Ended.class);
        }
    }

    @Test
    void aWatchOutlivesTheFeedOfItsCache() throws InterruptedException {
        ApiObject first = create("default", "a", "red");
        store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));

        try (ObjectWatch watch =
                watchAfter(first.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            synchronized (keys) {
                keys.expireFeeds();
                create("default", "b", "red");
                keys.touch("/registry/secrets/default/x");
            }
            assertThat(next(watch)).isEqualTo("ADDED default/b red");
            paint("default", "b", "blue");
            assertThat(next(watch)).isEqualTo("MODIFIED default/b blue");
        }
        assertThat(names(store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING))))
                .containsExactly("default/a", "default/b");
    }

    @Test
    void aReaderThatFallsBehindTheHistoryMissesNothing() throws InterruptedException {
        ApiObject first = create("default", "a", "red");
        store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));
        try (ObjectWatch slow = watchAfter(first.resourceVersion(), SelectionPredicate.EVERYTHING);
                ObjectWatch quick =
                        watchAfter(first.resourceVersion(), SelectionPredicate.EVERYTHING)) {
            int writes = 100;
            for (int i = 0; i < writes; i++) {
                paint("default", "a", "shade" + i);
                assertThat(next(quick)).isEqualTo("MODIFIED default/a shade" + i);
            }

            for (int i = 0; i < writes; i++) {
                assertThat(next(slow)).isEqualTo("MODIFIED default/a shade" + i);
            }
        }
    }

    @Test
    void aWatchResumesFromBeforeTheStartOfTheCache() throws InterruptedException {
        long first = create("default", "a", "red").resourceVersion();
        create("default", "b", "red");
        var query =
                new WatchQuery(
                        SelectionPredicate.EVERYTHING,
                        new WatchQuery.Start.After(first),
                        false,
                        PATIENT);
        try (CachedObjectStores later = hastyStores()) {
            ObjectStore restarted = later.open(TYPE);
            eventually(later::isReady);
            ObjectWatch watch = restarted.watch(query);
            paint("default", "a", "blue");

            assertThat(next(watch)).isEqualTo("ADDED default/b red");
            assertThat(next(watch)).isEqualTo("MODIFIED default/a blue");
        }
    }

    @Test
    void whatTheStoreAnswersLateIsNotServedFromAnEmptyCache() {
        keys.setUnreachable(true);
        try (CachedObjectStores fresh = hastyStores()) {
            ObjectStore cold = fresh.open(TYPE);
            ListQuery any =
                    new ListQuery(SelectionPredicate.EVERYTHING, new ReadVersion.Any(), 0, "");

            assertThat(fresh.isReady()).isFalse();
            assertThat(refusalOf(() -> cold.list(any)).code()).isEqualTo(429);
        }
    }

    @Test
    void aTypeThatIsOpenedLaterDoesNotEndReadiness() {
        try (CachedObjectStores fresh = hastyStores()) {
            var _ = fresh.open(TYPE);
            eventually(fresh::isReady);
            keys.setUnreachable(true);

            var _ = fresh.open(StorageSamples.coreType("secrets", "Secret"));

            assertThat(fresh.isReady()).isTrue();
        }
    }

    private CachedObjectStores hastyStores() {
        return new CachedObjectStores(
                keys::objectStore,
                settings(HASTY),
                indexes(),
                new MemoryBudget(12 << 20, System::nanoTime),
                System::nanoTime);
    }

    private static CacheSettings settings(Duration freshWait) {
        return new CacheSettings(
                8, freshWait, Duration.ofMillis(10), Duration.ofMillis(1), Duration.ofMillis(20));
    }
}
