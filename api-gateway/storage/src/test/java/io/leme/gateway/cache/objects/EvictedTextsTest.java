package io.leme.gateway.cache.objects;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.gateway.storage.StorageSamples.selection;
import static io.leme.gateway.storage.WritePreconditionContract.deleteFrom;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A cache that is filled from a store with several times its budget.
class EvictedTextsTest {
    private static final int PODS = 150;
    private static final int PADDING_BYTES = 16_000;
    private static final ReadVersion NEWEST = new ReadVersion.MostRecent();

    /// Evicted, because eviction begins with the first names.
    private static final NamespacedName STUB = name(1);

    private final HeapKeySpace keys = new HeapKeySpace();
    private final ObjectStore below = new KeyObjectStore(keys, TestPods.TYPE, System::nanoTime);
    private final MemoryBudget budget = new MemoryBudget(600_000, System::nanoTime);
    private final CachedObjectStores stores =
            new CachedObjectStores(
                    _ -> below,
                    new CacheSettings(
                            100,
                            Duration.ofMinutes(4),
                            Duration.ofMillis(10),
                            Duration.ofMillis(1),
                            Duration.ofMillis(20)),
                    budget,
                    System::nanoTime);
    private ObjectStore cache = below;

    @BeforeEach
    void fill() {
        IntStream.range(0, PODS).forEach(i -> below.create(name(i), pod(i)));
        cache = stores.open(TestPods.TYPE);
        eventually(stores::isReady);
    }

    @AfterEach
    void close() {
        stores.close();
    }

    @Test
    void listsAndGetsAnswerAsTheStoreDoes() {
        assertThat(budget.residentBytes()).isLessThan(budget.residentLimitBytes());
        for (SelectionPredicate selection :
                List.of(
                        SelectionPredicate.EVERYTHING,
                        selection("a", "app in (a1,a70,a149)", ""),
                        selection("", "", "spec.nodeName=n3,status.phase=Pending"))) {
            ListQuery query = ListQuery.mostRecent(selection);
            assertThat(texts(cache.list(query))).isNotEmpty().isEqualTo(texts(below.list(query)));
        }
        assertThat(cache.get(STUB, new ReadVersion.Any()).orElseThrow().hasText()).isTrue();
    }

    @Test
    void aStubRemembersThatItsTextNeedsNoCompletion() {
        var looks = new AtomicInteger();
        ApiObject.Completion nothing = _ -> looks.incrementAndGet() < 0;
        ListQuery query =
                ListQuery.mostRecent(
                        selection("", "", "spec.nodeName!=n3")
                                .withReading(each -> each.completed(nothing)));

        for (int list = 0; list < 2; list++) {
            assertThat(cache.list(query).items()).hasSize(PODS - PODS / 10);
            assertThat(looks).hasValue(PODS);
        }
    }

    @Test
    void aListKeepsItsRevisionWhileItsTextsAreRead() {
        List<String> before =
                texts(below.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING)));
        ObjectPage all = cache.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));
        ObjectPage first = page("");
        assertThat(all.items().get(100).hasText()).isFalse();

        setPhase(name(100), "Running");
        deleteFrom(cache, name(101));

        assertThat(texts(all)).isEqualTo(before);
        assertThat(first.remainingItemCount()).hasValue(PODS - 90);
        assertThat(texts(page(first.continueToken()))).isEqualTo(before.subList(90, PODS));
    }

    @Test
    void aListFailsIfItsTextsAreCompactedMeanwhile() {
        ObjectPage all = cache.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING));
        setPhase(name(100), "Running");
        keys.compact(keys.revision());

        assertThat(refusalOf(() -> texts(all)).code()).isEqualTo(410);
    }

    @Test
    void watchesGetTheLastStateOfWhatLeavesTheirSelection() throws InterruptedException {
        var query =
                new WatchQuery(
                        selection("", "", "status.phase=Pending"),
                        new WatchQuery.Start.Now(),
                        false,
                        Duration.ofHours(1));
        try (ObjectWatch watch = cache.watch(query)) {
            setPhase(STUB, "Running");
            deleteFrom(cache, name(2));

            for (int i = 1; i <= 2; i++) {
                var signal = (WatchSignal.Changed) watch.next();
                assertThat(signal.type()).isEqualTo(WatchSignal.ChangeType.DELETED);
                assertThat(signal.object().hasText()).isTrue();
                assertThat(signal.object().tree().get("status")).isEqualTo(pod(i).get("status"));
            }
        }
    }

    @Test
    void aWatchBeginsWithAllTexts() throws InterruptedException {
        var query =
                new WatchQuery(
                        SelectionPredicate.EVERYTHING,
                        new WatchQuery.Start.WithState(NEWEST, true),
                        true,
                        Duration.ofHours(1));
        try (ObjectWatch watch = cache.watch(query)) {
            for (int i = 0; i < PODS; i++) {
                ApiObject object = ((WatchSignal.Changed) watch.next()).object();
                assertThat(object.name()).isEqualTo(name(i));
                assertThat(object.hasText()).isTrue();
            }
        }
    }

    @Test
    void createsAreRefusedOnlyWhenStubsFillTheBudget() {
        int next = PODS;
        try {
            for (; next < 10 * PODS; next++) {
                int number = next;
                RequestMemory.with(
                        new MemoryBudget(1 << 30, System::nanoTime).requests().open(() -> {}),
                        () -> cache.create(name(number), TestPods.pod(name(number), number, "")));
                cache.list(ListQuery.mostRecent(SelectionPredicate.namespace("other")));
            }
        } catch (ApiException refusal) {
            assertThat(refusal).hasMessageContaining("no memory for more pods");
        }

        assertThat(next * ObjectSet.OBJECT_BYTES)
                .isBetween(budget.residentLimitBytes() * 4 / 5, budget.residentLimitBytes());
        assertThat(deleteFrom(cache, STUB).name()).isEqualTo(STUB);
    }

    private ObjectPage page(String token) {
        return cache.list(new ListQuery(SelectionPredicate.EVERYTHING, NEWEST, 90, token));
    }

    private void setPhase(NamespacedName name, String phase) {
        cache.guaranteedUpdate(
                name,
                current -> {
                    ObjectNode pod = current.orElseThrow().copy();
                    pod.withObjectProperty("status").put("phase", phase);
                    return new ObjectUpdate.Decision.Write(pod);
                });
    }

    private static List<String> texts(ObjectPage page) {
        return page.items().stream()
                .map(each -> new String(each.json(), StandardCharsets.UTF_8))
                .toList();
    }

    private static NamespacedName name(int number) {
        return new NamespacedName("a", "p-%04d".formatted(number));
    }

    private static ObjectNode pod(int number) {
        ObjectNode pod = TestPods.pod(name(number), number, "n" + number % 10);
        pod.withObjectProperty("status").put("text", TestPods.noise(-number, PADDING_BYTES));
        return pod;
    }
}
