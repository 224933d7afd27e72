package io.leme.store.mvcc.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.hash.StateHashCalculator;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.mvcc.txn.KeySpaceWriter;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

public final class CompactionSweepTest {
    private static final int ONE_ROW = 1;

    @TempDir private Path root;

    @ParameterizedTest
    @EnumSource
    void whatIsCompactedGoesAndWhatIsReadableStays(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "1")));
            change(backend, keys -> keys.put(put("a", "2")));
            change(backend, keys -> keys.put(put("b", "1")));
            change(backend, keys -> keys.delete(delete("b")));
            change(backend, keys -> keys.put(put("a", "3")));
            assertThat(past(backend)).containsExactly("a until 3", "a until 6", "b until 5");

            change(backend, keys -> keys.compact(new Compact(4)));
            sweep(backend);

            assertThat(past(backend)).containsExactly("a until 6", "b until 5");
            assertThat(revisions(backend)).containsExactly(4L, 5L, 6L);
        }
    }

    /// Its event goes, but whoever reads at the compact revision still needs its value.
    @ParameterizedTest
    @EnumSource
    void aVersionThatOutlivesItsEventKeepsItsValue(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "before the compaction")));
            change(backend, keys -> keys.put(put("b", "1")));
            change(backend, keys -> keys.put(put("c", "superseded after it")));
            change(backend, keys -> keys.put(put("a", "2")));
            change(backend, keys -> keys.compact(new Compact(4)));
            change(backend, keys -> keys.put(put("c", "2")));

            sweep(backend);

            assertThat(revisions(backend)).containsExactly(4L, 5L, 6L);
            assertThat(valueAt(backend, "a", 4)).isEqualTo("before the compaction");
            assertThat(valueAt(backend, "c", 4)).isEqualTo("superseded after it");

            change(backend, keys -> keys.compact(new Compact(5)));
            sweep(backend);

            assertThat(revisions(backend)).containsExactly(5L, 6L);
            assertThat(valueAt(backend, "c", 5)).isEqualTo("superseded after it");
        }
    }

    /// A transaction in the log reads without a snapshot, while the sweep runs on another thread.
    @ParameterizedTest
    @CsvSource({
        "HEAP, true",
        "HEAP, false",
        "ROCKSDB, true",
        "ROCKSDB, false",
        "MEMTABLE, true",
        "MEMTABLE, false"
    })
    void aSweepBetweenTheReadsOfAVersionAndItsEventLosesNoValue(BackendKind kind, boolean oneKey) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "old")));
            change(backend, keys -> keys.put(put("b", "1")));
            change(backend, keys -> keys.put(put("a", "new")));
            change(backend, keys -> keys.compact(new Compact(3)));
            var keys = new KeyReader(new SweepBeforeEvent(backend));

            try (KeyCursor all = keys.at(KeyInterval.EVERYTHING, 3)) {
                assertThat(all.next()).isTrue();
                StoredVersion old = oneKey ? keys.at(Bytes.utf8("a"), 3) : all.version();

                assertThat(old).extracting(StoredVersion::value).isEqualTo(Bytes.utf8("old"));
            }
            assertThat(revisions(backend)).containsExactly(3L, 4L);
        }
    }

    private record SweepBeforeEvent(Backend backend) implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            if (table == Table.REVISIONS) {
                sweep(backend.drainToEngine());
                // Lets readers of a memtable see the changes in its engine.
                backend.flush();
            }
            return backend.get(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return backend.cursor(table, from, until);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSweepOfALongHistoryTakesStepsOnlyForWhatItRemoves(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "outlives its event")));
            change(backend, keys -> keys.put(put("b", "outlives two sweeps")));
            for (int i = 0; i < 120; i++) {
                change(backend, keys -> keys.put(put("c", "1")));
            }
            change(backend, keys -> keys.put(put("a", "2")));
            change(backend, keys -> keys.put(put("b", "2")));

            for (long compacted : List.of(3L, 6L)) {
                change(backend, keys -> keys.compact(new Compact(compacted)));
                sweep(backend);
            }

            assertThat(revisions(backend)).startsWith(6L);
            assertThat(valueAt(backend, "a", 6)).isEqualTo("outlives its event");
            assertThat(valueAt(backend, "b", 6)).isEqualTo("outlives two sweeps");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theEventsOfTheCompactedRevisionStayForAWatchThatStartsThere(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "1")));
            change(backend, keys -> keys.delete(delete("a")));
            change(backend, keys -> keys.compact(new Compact(3)));

            sweep(backend);

            assertThat(past(backend)).isEmpty();
            assertThat(revisions(backend)).containsExactly(3L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSweepGoesOnWhereItStopped(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            fillAndCompact(backend);
            assertThat(newSweep(backend, ONE_ROW).step()).isTrue();
            assertThat(newSweep(backend, ONE_ROW).step()).isTrue();
        }
        try (Backend backend = kind.factory().open(root)) {
            List<String> before = past(backend);
            newSweep(backend, ONE_ROW).step();
            assertThat(past(backend)).hasSizeLessThan(before.size());

            sweep(backend);

            assertThat(past(backend)).isEmpty();
            assertThat(newSweep(backend, ONE_ROW).step()).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aStepWritesFewLargeValues(BackendKind kind) {
        String large = "x".repeat(3 << 20);
        try (Backend backend = kind.factory().open(root)) {
            for (int round = 0; round < 2; round++) {
                for (String key : List.of("a", "b", "c", "d")) {
                    change(backend, keys -> keys.put(put(key, large)));
                }
            }
            change(backend, keys -> keys.compact(new Compact(6)));

            CompactionSweep sweep = newSweep(backend, 1000);
            sweep.step();

            assertThat(wholeRows(backend)).isEqualTo(2);
            sweep.step();
            assertThat(wholeRows(backend)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void putsThatGoOnDoNotKeepASweepFromEnding(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            fillAndCompact(backend);

            int steps = 0;
            while (newSweep(backend, ONE_ROW).step()) {
                assertThat(steps++).as("steps of the sweep").isLessThan(100);
                change(backend, keys -> keys.put(put("a", "meanwhile")));
                change(backend, keys -> keys.put(put("b", "meanwhile")));
            }

            assertThat(revisions(backend)).startsWith(11L, 12L);
            assertThat(past(backend)).first().isEqualTo("a until 12");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theVersionBeforeADeletionGoesAlsoWhenTheKeyIsMadeAnew(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "1")));
            change(
                    backend,
                    keys ->
                            keys.txn(
                                    new Transaction(
                                            List.of(),
                                            List.of(delete("a"), put("b", "1")),
                                            List.of())));
            change(backend, keys -> keys.put(put("a", "2")));
            change(backend, keys -> keys.compact(new Compact(4)));

            sweep(backend);

            assertThat(past(backend)).isEmpty();
            assertThat(revisions(backend)).containsExactly(4L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theStateHashDoesNotDependOnTheSweep(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            fillAndCompact(backend);
            StateHash before = hash(backend);
            int steps = 0;
            while (newSweep(backend, ONE_ROW).step()) {
                assertThat(hash(backend)).isEqualTo(before);
                steps++;
            }
            assertThat(steps).isPositive();
            assertThat(hash(backend)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource
    void withoutACompactionNothingIsSwept(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            change(backend, keys -> keys.put(put("a", "1")));

            assertThat(newSweep(backend, ONE_ROW).step()).isFalse();
        }
    }

    /// With many later revisions, the sweep finds the values from the events that it removes.
    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void severalWorkersCopyAndRemoveAllPartsOfAStep(int laterRevisions) {
        List<String> names = LongStream.range(0, 2_500).mapToObj(Long::toString).toList();
        try (Backend backend = BackendKind.ROCKSDB.factory().open(root);
                ExecutorService workers = Executors.newFixedThreadPool(3)) {
            putAll(backend, names, "removed ");
            putAll(backend, names, "copied ");
            putAll(backend, List.of("at the compact revision"), "");
            putAll(backend, names, "latest ");
            for (int i = 0; i < laterRevisions; i++) {
                putAll(backend, List.of("later " + i), "");
            }
            change(backend, keys -> keys.compact(new Compact(4)));
            var stats = new CompactionStats();

            var sweep = new CompactionSweep(backend, 10_000, stats, workers);
            assertThat(List.of(sweep.step(), sweep.step())).containsExactly(true, false);

            assertThat(stats.removed()).isEqualTo(names.size());
            assertThat(past(backend)).hasSameSizeAs(names);
            assertThat(revisions(backend)).startsWith(4L);
            assertThat(names).allMatch(name -> valueAt(backend, name, 4).equals("copied " + name));
        }
    }

    private static void putAll(Backend backend, List<String> names, String prefix) {
        List<TxnOperation> puts =
                names.stream().<TxnOperation>map(name -> put(name, prefix + name)).toList();
        change(backend, keys -> keys.txn(new Transaction(List.of(), puts, List.of())));
    }

    private static void fillAndCompact(Backend backend) {
        for (int i = 0; i < 10; i++) {
            String value = Integer.toString(i);
            change(backend, keys -> keys.put(put("a", value)));
        }
        change(backend, keys -> keys.compact(new Compact(11)));
    }

    /// Each step is made by a new sweep, as after a crash.
    @ParameterizedTest
    @EnumSource
    void separateValuesGoWhenNothingReadableNeedsThem(BackendKind kind) {
        try (Backend backend = kind.factory().open(root)) {
            Batch batch = backend.newBatch();
            var rows = new IndexedBatch(backend, batch);
            StateFormat.raise(rows, StateFormat.SEPARATE_VALUES);
            rows.seal();
            backend.write(batch);
            for (String key : List.of("a", "b", "c", "b", "b", "c")) {
                change(backend, keys -> keys.put(put(key, key.repeat(5_000))));
            }

            change(backend, keys -> keys.compact(new Compact(6)));
            sweep(backend);

            assertThat(LongStream.rangeClosed(2, 7))
                    .filteredOn(mod -> backend.get(Table.VALUES, EventRow.firstOf(mod)) != null)
                    .containsExactly(2L, 4L, 6L, 7L);
            assertThat(valueAt(backend, "c", 6)).isEqualTo("c".repeat(5_000));
        }
    }

    private static void sweep(Backend backend) {
        int steps = 0;
        while (newSweep(backend, ONE_ROW).step()) {
            assertThat(steps++).as("steps of the sweep").isLessThan(100);
        }
    }

    public static void change(Backend backend, Consumer<KeySpaceWriter> change) {
        StatePosition before = position(backend);
        Batch batch = backend.newBatch();
        var rows = new IndexedBatch(backend, batch);
        var counter = KeyCounter.of(backend);
        var keys =
                new KeySpaceWriter(
                        rows, new LatestVersionCache(0), counter, new LeaseTable(rows), before);
        change.accept(keys);
        counter.writeCounts(rows);
        rows.seal();
        new StatePosition(before.appliedIndex() + 1, 1, keys.revision(), keys.compactRevision())
                .writeTo(batch);
        backend.write(batch);
    }

    private static String valueAt(Backend backend, String key, long revision) {
        StoredVersion version = new KeyReader(backend).at(Bytes.utf8(key), revision);
        return version == null ? "absent" : version.value().toUtf8();
    }

    private static StateHash hash(Backend backend) {
        return new StateHashCalculator(backend, position(backend)).compute();
    }

    public static StatePosition position(Backend backend) {
        return StatePosition.of(backend.get(Table.META, StatePosition.KEY));
    }

    private static List<String> past(Backend backend) {
        List<String> rows = new ArrayList<>();
        try (Cursor cursor = backend.cursor(Table.PAST, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                PastKey key = PastKey.of(cursor.key());
                rows.add(key.key() + " until " + key.supersededAt());
            }
        }
        return rows;
    }

    private static int wholeRows(Backend backend) {
        int whole = 0;
        try (Cursor past = backend.cursor(Table.PAST, Bytes.EMPTY, null)) {
            while (past.next()) {
                whole += PastRow.needsEvent(past.value()) ? 0 : 1;
            }
        }
        return whole;
    }

    private static List<Long> revisions(Backend backend) {
        List<Long> rows = new ArrayList<>();
        try (Cursor cursor = backend.cursor(Table.REVISIONS, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                rows.add(EventRow.revisionOf(cursor.key()));
            }
        }
        return rows;
    }

    private static Put put(String key, String value) {
        return new Put(Bytes.utf8(key), Bytes.utf8(value), 0, false, false, false);
    }

    private static DeleteRange delete(String key) {
        return new DeleteRange(KeyInterval.single(Bytes.utf8(key)), false);
    }

    private static CompactionSweep newSweep(Backend backend, int maxRows) {
        return new CompactionSweep(backend, maxRows, new CompactionStats(), Runnable::run);
    }
}
