package io.leme.gateway.cache;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.gateway.cache.LargePods.NEWEST;
import static io.leme.gateway.storage.StorageSamples.selection;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.keyed.StorageFailure;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Lists and watches of a type that has an index.
class LargeTypeTest {
    private static final List<String> LABELS =
            List.of(
                    "",
                    "app=a1",
                    "app in (a0,a2),tier=t1",
                    "app!=a1",
                    "tier",
                    "!tier",
                    "tier=t0,app notin (a0)");
    private static final List<String> FIELDS =
            List.of(
                    "",
                    "spec.nodeName=m1",
                    "spec.nodeName=",
                    "spec.nodeName!=m0",
                    "metadata.name=p3",
                    "metadata.namespace=a-b");
    private static final List<String> NAMESPACES = List.of("a", "a-b", "a0");

    @AutoClose private final LargePods pods = new LargePods();
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void selectorsAgreeWithTheStoreAtEveryRecentRevision(long seed) {
        var random = new Random(seed);
        IntStream.range(0, 40).forEach(_ -> change(random));
        pods.start(folder);
        pods.awaitIndex();
        long oldest = pods.keys.revision();
        pods.scanned.set(0);

        for (int i = 0; i < 300; i++) {
            change(random);
            SelectionPredicate selection =
                    selection(
                            pick(List.of("", "", "a"), random),
                            pick(LABELS, random),
                            pick(FIELDS, random));
            if (selection.isWholeScope() || random.nextInt(4) == 0) {
                selection = selection.with(ObjectReference.owner("o" + random.nextInt(2)));
            }
            long revision = random.nextLong(oldest, pods.keys.revision() + 1);
            pods.assertListsLikeTheStore(
                    selection,
                    random.nextBoolean() ? NEWEST : new ReadVersion.Exact(revision),
                    random.nextInt(4));
        }

        assertThat(pods.scanned).as("keys that were read in ranges").hasValue(0);
    }

    @Test
    void anIndexIsRightAlthoughObjectsChangeAndRevisionsAreCompactedDuringItsScan() {
        var random = new Random(4);
        pods.fill(1500);
        pods.beforeRange =
                () -> {
                    for (int i = 0; i < 40; i++) {
                        int number = random.nextInt(1500);
                        String path = "n" + number % 3 + "/p" + number;
                        if (random.nextBoolean()) {
                            pods.delete(path);
                        } else {
                            pods.put(path, "\"app\":\"application-3\"", "machine-2", "");
                        }
                    }
                    eventually(() -> pods.keys.openFeeds() > 0);
                    pods.keys.compact(pods.keys.revision());
                };

        pods.start(folder);
        pods.awaitIndex();
        pods.beforeRange = () -> {};

        assertThat(pods.scanned.get()).as("no key was read twice").isLessThanOrEqualTo(1500);
        pods.assertSelectorsAreRight();
    }

    @Test
    void aScanWaitsUntilTheGatewayIsReadyAndMissesNoChangeMeanwhile() {
        var waiting = new CompletableFuture<Long>();
        pods.started =
                new CountDownLatch(1) {
                    @Override
                    public boolean await(long timeout, TimeUnit unit) throws InterruptedException {
                        waiting.complete(pods.scanned.get());
                        return super.await(1, TimeUnit.HOURS);
                    }
                };
        pods.fill(100);
        pods.start(folder);

        assertThat(waiting).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(0L);
        pods.delete("n0/p3");
        pods.put("n1/late", "\"app\":\"application-3\"", "machine-2", "");
        pods.stores.startScans();

        pods.awaitIndex();
        pods.assertSelectorsAreRight();
    }

    /// The many labels make the write of the last chunk slow, so that the list can overtake it.
    @RepeatedTest(3)
    @Timeout(60)
    void anIndexIsCompleteOnlyWhenItsLastChunkCanBeRead() throws InterruptedException {
        List<String> labels = IntStream.range(0, 300).mapToObj("\"k%d\":\"v\""::formatted).toList();
        IntStream.range(0, 100).forEach(i -> pods.put("a/p" + i, String.join(",", labels), "", ""));
        pods.start(folder);

        while (pods.stores.indexProgress().getOrDefault(LargePods.TYPE.resource(), 0.0) < 1) {
            Thread.sleep(Duration.ofNanos(100_000));
        }

        pods.assertListsLikeTheStore(selection("", "k0=v", ""), new ReadVersion.Any(), 0);
    }

    @Test
    void aScanGoesOnWhereTheStoreHasFailed() {
        var ranges = new AtomicInteger();
        pods.beforeRange =
                () -> {
                    if (ranges.incrementAndGet() == 6) {
                        throw new StorageFailure(StorageFailure.Kind.UNAVAILABLE, "no leader");
                    }
                };
        pods.fill(4000);

        pods.start(folder);
        pods.awaitIndex();

        assertThat(ranges.get()).isGreaterThan(6);
        assertThat(pods.scanned.get()).isLessThan(4000 + 5 * 500);
        pods.assertSelectorsAreRight();
    }

    @Test
    void onlySelectorsAcrossNamespacesWaitForTheIndex() throws InterruptedException {
        pods.fill(23_000);
        var release = new CompletableFuture<Boolean>();
        pods.beforeRange =
                () -> {
                    if (pods.scanned.get() > 2200
                            && Thread.currentThread().getName().startsWith("index-")) {
                        release.join();
                    }
                };
        pods.start(folder);
        eventually(() -> pods.stores.indexProgress().get(LargePods.TYPE.resource()) > 0);

        ApiStatus refusal =
                refusalOf(() ->
                        pods.cache.list(
                                ListQuery.mostRecent(selection("", "app=application-3", ""))));
        assertThat(refusal.code()).isEqualTo(429);
        assertThat(refusal.message())
                .contains("the index of pods is being built", "of 23000 objects");
        assertThat(pods.cache.get(new NamespacedName("n2", "p5"), new ReadVersion.Any()))
                .isPresent();
        assertThat(
                        pods.cache
                                .list(new ListQuery(SelectionPredicate.EVERYTHING, NEWEST, 5, ""))
                                .items())
                .hasSize(5);
        pods.put("small/one", "\"app\":\"new\"", "", "");
        pods.assertListsLikeTheStore(selection("small", "app=new", ""), NEWEST, 0);
        try (ObjectWatch watch = watchFromNow(selection("", "app=late", ""))) {
            pods.put("small/one", "\"app\":\"late\"", "", "");
            assertThat(event(watch)).isEqualTo("ADDED small/one");
        }

        release.complete(true);
    }

    @Test
    void aTypeThatGrowsLeavesTheHeapAndKeepsItsWatches() throws InterruptedException {
        pods.start(Optional.of(folder), IndexSettings.Threshold.LARGE_TYPE);
        assertThat(pods.stores.indexProgress()).isEmpty();

        try (ObjectWatch watch = watchFromNow(SelectionPredicate.EVERYTHING)) {
            pods.fill(3000);
            for (int i = 0; i < 3000; i++) {
                assertThat(event(watch)).isEqualTo("ADDED n" + i % 3 + "/p" + i);
            }
        }

        pods.awaitIndex();
        pods.assertSelectorsAreRight();
        assertThat(pods.budget.residentBytes()).isLessThanOrEqualTo(pods.budget.totalBytes() / 8);
    }

    @Test
    void aWatchGetsItsStateFromTheIndexAndTheLastStateOfWhatLeaves() throws InterruptedException {
        pods.fill(30);
        pods.start(folder);
        pods.awaitIndex();
        pods.scanned.set(0);
        var query =
                new WatchQuery(
                        selection("", "app=application-3", ""),
                        new WatchQuery.Start.WithState(NEWEST, false),
                        false,
                        Duration.ofHours(1));

        try (ObjectWatch watch = pods.cache.watch(query)) {
            pods.put("n1/p13", "", "", "");
            assertThat(List.of(event(watch), event(watch), event(watch)))
                    .containsExactly("ADDED n0/p3", "ADDED n1/p13", "ADDED n2/p23");
            var left = (WatchSignal.Changed) watch.next();
            assertThat(left.type()).isEqualTo(WatchSignal.ChangeType.DELETED);
            assertThat(left.object().label("app")).isEqualTo("application-3");
        }
        assertThat(pods.scanned).hasValue(0);
    }

    @Test
    void aValueThatCannotBeReadFailsTheListsThatMayNeedIt() throws InterruptedException {
        pods.fill(30);
        pods.start(folder);
        try (ObjectWatch watch = watchFromNow(selection("", "app=application-3", ""))) {
            pods.putValue("n0/p3", new byte[] {1});

            assertThat(
                            refusalOf(() ->
                                            pods.cache.list(
                                                    ListQuery.mostRecent(
                                                            selection("", "app=other", ""))))
                                    .message())
                    .contains("/registry/pods/n0/p3");
            pods.assertListsLikeTheStore(selection("n1", "app=application-3", ""), NEWEST, 0);
            assertThat(pods.stores.hasUnreadable("n0")).isTrue();
            assertThat(pods.stores.hasUnreadable("n1")).isFalse();

            pods.delete("n0/p3");
            assertThat(event(watch)).isEqualTo("DELETED n0/p3");
        }
        pods.assertSelectorsAreRight();
    }

    @Test
    void aListFromBeforeThePurgedMarksIsReadFromTheStore() {
        pods.fill(30);
        pods.start(folder);
        pods.awaitIndex();
        var before = new ReadVersion.Exact(pods.keys.revision());
        pods.delete("n0/p3");
        pods.put("n1/p13", "", "", "");
        pods.put("n1/p13", "\"app\":\"application-3\"", "", "");
        pods.assertSelectorsAreRight();
        pods.stores.sweep();
        pods.nanos.addAndGet(Duration.ofMinutes(11).toNanos());
        pods.stores.sweep();
        pods.scanned.set(0);

        pods.assertSelectorsAreRight();
        assertThat(pods.scanned).hasValue(0);
        pods.assertListsLikeTheStore(selection("", "app=application-3", ""), before, 0);
        assertThat(pods.scanned.get()).isPositive();
    }

    private ObjectWatch watchFromNow(SelectionPredicate selection) {
        return pods.cache.watch(
                new WatchQuery(
                        selection,
                        new WatchQuery.Start.After(pods.keys.revision()),
                        false,
                        Duration.ofHours(1)));
    }

    private static String event(ObjectWatch watch) throws InterruptedException {
        WatchSignal signal = watch.next();
        return signal instanceof WatchSignal.Changed change
                ? change.type() + " " + change.object().name()
                : signal.toString();
    }

    private void change(Random random) {
        String path = pick(NAMESPACES, random) + "/p" + random.nextInt(12);
        if (random.nextInt(4) == 0) {
            pods.delete(path);
        } else {
            String tier = random.nextBoolean() ? "" : ",\"tier\":\"t" + random.nextInt(2) + "\"";
            pods.put(
                    path,
                    "\"app\":\"a" + random.nextInt(3) + "\"" + tier,
                    pick(List.of("", "m0", "m1"), random),
                    pick(List.of("", "o0", "o1"), random));
        }
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
