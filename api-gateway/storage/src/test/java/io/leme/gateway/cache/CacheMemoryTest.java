package io.leme.gateway.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StorageSamples;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.storage.watch.CursorWatch;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CacheMemoryTest {
    private static final int OBJECT_BYTES = 50_000;

    /// Its texts are not shared, so each takes its length.
    private static final StoredType TYPE = StorageSamples.coreType("secrets", "Secret");

    private static final WatchQuery ALL =
            new WatchQuery(
                    SelectionPredicate.EVERYTHING,
                    new WatchQuery.Start.Now(),
                    false,
                    Duration.ofHours(1));

    /// The history has room for five objects.
    private final MemoryBudget budget = new MemoryBudget(12 << 20, System::nanoTime);

    private final AtomicLong nanos = new AtomicLong();
    private final CacheMemory memory = new CacheMemory(budget, nanos::get);
    private final ObjectStore below =
            new KeyObjectStore(new HeapKeySpace(), TYPE, System::nanoTime);
    private final WatchCache busy = memory.open(TYPE, CacheSettings.STANDARD, below);
    private final WatchCache quiet = memory.open(TYPE, CacheSettings.STANDARD, below);
    private long revision;

    @Test
    void aBusyTypeGetsTheHistoryThatOthersDoNotNeed() {
        write(quiet, 1, 2);
        long ofQuiet = quiet.history().bytes();
        write(busy, 1, 30);

        assertThat(memory.historyBytes()).isLessThanOrEqualTo(budget.historyLimitBytes());
        assertThat(quiet.history().bytes()).isEqualTo(ofQuiet);
        assertThat(busy.history().bytes()).isGreaterThan(ofQuiet);
    }

    @Test
    void oldChangesAgeOutAndABookmarkStaysValid() {
        write(quiet, 1, 4);

        nanos.addAndGet(Duration.ofMinutes(6).toNanos());
        memory.sweep();

        assertThat(memory.historyBytes()).isZero();
        ObjectWatch resumed = quiet.watchAfter(ALL, revision);
        write(quiet, 1, 1);
        assertThat(resumed.poll()).isInstanceOf(WatchSignal.Changed.class);
    }

    @Test
    void aWatchIsResidentUntilItEnds() {
        ObjectWatch watch = busy.watchNow(ALL);
        assertThat(budget.residentBytes()).isPositive();

        watch.close();
        assertThat(budget.residentBytes()).isZero();
    }

    @Test
    void readersLetGoOfAStateThatWasReplacedLongAgo() {
        write(busy, 20, 1);
        var watch = (CursorWatch) busy.watchWithState(ALL).orElseThrow();
        var disconnected = new AtomicBoolean();
        WatchCache.Snapshot list = busy.snapshot(SelectionPredicate.EVERYTHING);
        busy.snapshots()
                .add(list.objects(), list.position(), () -> true, () -> disconnected.set(true));

        memory.sweep();
        assertThat(disconnected).isFalse();
        assertThat(watch.holdsSnapshot()).isTrue();

        write(busy, 20, 1);
        assertThat(disconnected).isTrue();
        assertThat(watch.holdsSnapshot()).isFalse();
    }

    @Test
    void aTypeThatFillsTheCacheCanChangeButNotGrow() {
        write(busy, 188, 1);
        ApiObject stored = object("0", OBJECT_BYTES);

        assertThatThrownBy(() -> decide(busy, Optional.empty(), 1))
                .hasMessageContaining("no memory for more secrets");
        assertThatThrownBy(() -> decide(busy, Optional.of(stored), 2 * OBJECT_BYTES))
                .isInstanceOf(ApiException.class);
        assertThat(decide(busy, Optional.of(stored), OBJECT_BYTES)).isNotNull();
        assertThat(decide(quiet, Optional.empty(), 1)).isNotNull();

        try (var empty = busy.objects().replacement()) {
            busy.reset(revision, empty::commit);
        }
        assertThat(budget.residentBytes()).isZero();
    }

    @Test
    void aStoredObjectIsNeverTooLargeToBeDeleted() {
        Optional<ApiObject> huge = Optional.of(object("0", 1_000_000));
        var charges = new RequestCharges(TYPE, busy, memory);

        RequestMemory.with(budget.requests().open(() -> {}), () -> charges.write(huge, () -> true));

        assertThat(budget.requests().usedBytes()).isEqualTo(budget.requestLimitBytes() / 2);
    }

    private ObjectUpdate.Decision decide(WatchCache cache, Optional<ApiObject> current, int bytes) {
        ObjectUpdate update = _ -> new ObjectUpdate.Decision.Write(object("0", bytes).copy());
        return RequestMemory.with(
                budget.requests().open(() -> {}),
                () -> new RequestCharges(TYPE, cache, memory).withinRoom(update).decide(current));
    }

    private void write(WatchCache cache, int objects, int times) {
        for (int i = 0; i < objects * times; i++) {
            cache.apply(
                    List.of(
                            new WatchSignal.Changed(
                                    WatchSignal.ChangeType.MODIFIED,
                                    object("" + i % objects, OBJECT_BYTES))));
        }
    }

    private ApiObject object(String name, int bytes) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("text", "x".repeat(bytes));
        tree.putObject("metadata").put("name", name);
        return ApiObject.own(tree, ++revision);
    }
}
