package io.leme.store.mvcc.range;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.storage.CancellableReader;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ranges at old revisions of a history with many versions and deleted keys, with and without
/// stamps, while compactions remove its oldest part.
final class LongHistoryTest {
    private static final int KEYS = 40;

    private final Random random = new Random(Long.getLong("model.seed", 1));

    /// The expected keys and values after each log entry, by revision.
    private final NavigableMap<Long, Map<Bytes, Bytes>> states = new TreeMap<>();

    private final List<Bytes> alive = new ArrayList<>();
    private final Map<Bytes, Bytes> values = new TreeMap<>();
    private long revision = 1;
    private long passedRows;

    @TempDir private Path root;

    @Test
    @Tag("slow")
    void everyKeptRevisionHasItsKeys() {
        try (var state = new StateUnderTest(root, BackendKind.ROCKSDB.factory())) {
            write(state, 2_000, Envelope.NO_TIME);
            state.useStamps();
            write(state, 4_000, 1);
            state.reopen(root);
            write(state, 3_000, 2);
            assertStatesFrom(1, state);

            for (long compacted : List.of(400L, 1_300L, 2_500L, 3_000L, 7_000L)) {
                compact(state, states.ceilingKey(compacted));
                assertStatesFrom(compacted, state);
            }
            assertThat(lifetimes(state)).isNotEmpty().allMatch(end -> end > 7_000);

            compact(state, revision);
            assertThat(lifetimes(state)).isEmpty();
        }
    }

    @Test
    void aRangePassesNeitherAllVersionsNorAllDeletedKeys() {
        try (var state = new StateUnderTest(root, BackendKind.HEAP.factory())) {
            state.useStamps();
            write(state, 12_000, 1);
            long old = states.ceilingKey(6_000L);

            try (ReadView view = state.applier().open()) {
                var keys = new KeyReader(new CancellableReader(view.rows(), () -> passedRows++));
                Result.Ranged found =
                        new RangeQuery(keys, at(KeyInterval.EVERYTHING, old), revision).run();

                assertThat(found.kvs()).hasSize(states.get(old).size());
            }
            assertThat(passedRows).isLessThan(lifetimes(state).size() / 3);
        }
    }

    /// Opens the state again, because views show the rows from before the sweep until the next
    /// write.
    private void compact(StateUnderTest state, long target) {
        state.apply(new Compact(target));
        state.applier().compactionCompleted().join();
        state.reopen(root);
    }

    private void write(StateUnderTest state, int revisions, long timeMillis) {
        for (int written = 0; written < revisions; written += 200) {
            Command[] entry = Stream.generate(this::change).limit(200).toArray(Command[]::new);
            state.applyAt(timeMillis, CommandAuthor.NONE, entry);
            states.put(revision, new TreeMap<>(values));
        }
    }

    /// Old keys are changed ever more rarely, so lifetimes are of all lengths. Names come back.
    private Command change() {
        revision++;
        if (alive.size() < KEYS) {
            Bytes key = Bytes.utf8("k" + random.nextInt(300) + "\0".repeat(random.nextInt(2)));
            alive.remove(key);
            alive.addFirst(key);
            return put(key);
        }
        int index = (int) (KEYS * Math.pow(random.nextDouble(), 2) * random.nextDouble());
        if (random.nextInt(4) > 0) {
            return put(alive.get(random.nextInt(20) == 0 ? random.nextInt(KEYS) : index));
        }
        Bytes key = alive.remove(index);
        values.remove(key);
        return new DeleteRange(KeyInterval.single(key), false);
    }

    private Command put(Bytes key) {
        Bytes value = Bytes.utf8("v" + revision);
        values.put(key, value);
        return new Put(key, value, 0, false, false, false);
    }

    private void assertStatesFrom(long oldest, StateUnderTest state) {
        var part = new KeyInterval(Bytes.utf8("k12"), Bytes.utf8("k25"));
        states.tailMap(oldest)
                .forEach((old, expected) -> {
                    KeyInterval keys = old % 400 < 200 ? KeyInterval.EVERYTHING : part;
                    assertThat(
                                    state.range(at(keys, old)).kvs().stream()
                                            .map(kv -> Map.entry(kv.key(), kv.value()))
                                            .toList())
                            .as("at %d, compacted to %d", old, oldest)
                            .isEqualTo(
                                    expected.entrySet().stream()
                                            .filter(kv -> keys.contains(kv.getKey()))
                                            .toList());
                });
    }

    private static Range at(KeyInterval keys, long revision) {
        return Range.of(keys).atRevision(revision);
    }

    /// The revisions at which the stored lifetimes have ended.
    private static List<Long> lifetimes(StateUnderTest state) {
        var all = new KeyInterval(LifetimeRow.FIRST, LifetimeRow.AFTER);
        return state.rows(Table.META).keySet().stream()
                .filter(all::contains)
                .map(LifetimeRow::deletedAt)
                .toList();
    }
}
