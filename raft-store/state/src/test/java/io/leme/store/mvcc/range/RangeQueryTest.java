package io.leme.store.mvcc.range;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.mvcc.compaction.CompactionSweepTest;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In which order rows are read and keys are handed over. What is answered, the model shows.
final class RangeQueryTest {
    private final List<String> steps = new ArrayList<>();

    @TempDir private Path root;

    @Test
    void keysWithinBoundsAreHandedOverAsTheyAreFound() {
        run(SortOrder.NONE, new RevisionBounds(3, 0, 0, 0));

        assertThat(steps)
                .containsExactly("passed a", "passed b", "given b=2", "passed c", "given c=3");
    }

    @Test
    void sortedKeysWaitWithoutTheirValues() {
        run(SortOrder.DESCEND, RevisionBounds.NONE);

        assertThat(steps)
                .containsExactly(
                        "passed a",
                        "passed b",
                        "passed c",
                        "read c",
                        "given c=3",
                        "read b",
                        "given b=2",
                        "read a",
                        "given a=1");
    }

    @Test
    void aFurtherPageAtAnOldRevisionPassesOnlyItsOwnKeys() {
        try (Backend backend = HeapBackend.open(root)) {
            for (String key : "a b c d e f d e f g".split(" ", -1)) {
                CompactionSweepTest.change(backend, keys -> keys.put(StateUnderTest.put(key, "1")));
            }
            var keys = new KeyReader(new Noted(backend));
            var pages = new RecentPages();
            var all = new KeyInterval(Bytes.utf8("a"), Bytes.utf8("z"));
            var rest = new KeyInterval(Bytes.utf8("a").successor(), all.end());
            var shorter = new KeyInterval(rest.from(), Bytes.utf8("e"));

            assertThat(new RangeQuery(keys, page(all, 10), 11, pages).run().count()).isEqualTo(6);
            steps.clear();
            assertThat(new RangeQuery(keys, page(rest, 10), 11, pages).run().count()).isEqualTo(5);

            assertThat(steps).as("the look for a stamp, b, c and the first past row").hasSize(4);
            assertThat(new RangeQuery(keys, page(rest, 5), 11, pages).run().count()).isEqualTo(3);
            assertThat(new RangeQuery(keys, page(shorter, 10), 11, pages).run().count())
                    .isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {255, 256, 257, 600})
    void aListOfKeysAddsOnlyItsFirstRowsToTheBlockCache(int count) {
        List<String> names = IntStream.range(0, count).mapToObj("%03d"::formatted).toList();
        var range = new KeyInterval(Bytes.utf8("0"), Bytes.utf8(names.getLast()).successor());
        var request =
                new Range(
                        range,
                        0,
                        0,
                        SortOrder.NONE,
                        SortTarget.KEY,
                        true,
                        false,
                        RevisionBounds.NONE);
        try (Backend backend = HeapBackend.open(root)) {
            for (String name : names) {
                CompactionSweepTest.change(
                        backend, keys -> keys.put(StateUnderTest.put(name, "1")));
            }
            var keys = new KeyReader(new Noted(backend));

            var answer = new RangeQuery(keys, request, count + 1, new RecentPages()).run();

            assertThat(answer.kvs()).map(kv -> kv.key() + "" + kv.value()).isEqualTo(names);
            assertThat(answer.count()).isEqualTo(count);
            assertThat(steps).hasSize(Math.min(count, 256));
        }
    }

    private static Range page(KeyInterval keys, long revision) {
        return new Range(
                keys,
                1,
                revision,
                SortOrder.NONE,
                SortTarget.KEY,
                false,
                false,
                RevisionBounds.NONE);
    }

    /// On `a`, `b` and `c`, put in the revisions 2 to 4.
    private void run(SortOrder order, RevisionBounds bounds) {
        Range request =
                new Range(
                        KeyInterval.EVERYTHING, 0, 0, order, SortTarget.KEY, false, false, bounds);
        try (Backend backend = HeapBackend.open(root)) {
            CompactionSweepTest.change(backend, keys -> keys.put(StateUnderTest.put("a", "1")));
            CompactionSweepTest.change(backend, keys -> keys.put(StateUnderTest.put("b", "2")));
            CompactionSweepTest.change(backend, keys -> keys.put(StateUnderTest.put("c", "3")));

            var answer =
                    new RangeQuery(new KeyReader(new Noted(backend)), request, 4)
                            .run((key, value, create, mod, version, lease) ->
                                    steps.add("given " + key + "=" + Bytes.from(value)));

            assertThat(answer.count()).isEqualTo(3);
        }
    }

    private final class Noted implements Reader {
        private final Reader rows;

        Noted(Reader rows) {
            this.rows = rows;
        }

        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            steps.add("read " + key);
            return rows.get(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return new NotedCursor(rows.cursor(table, from, until));
        }

        @Override
        public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
            return table == Table.LIVE ? rows.scan(table, from, until) : cursor(table, from, until);
        }
    }

    private final class NotedCursor implements Cursor {
        private final Cursor rows;

        NotedCursor(Cursor rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            boolean found = rows.next();
            if (found) {
                steps.add("passed " + rows.key());
            }
            return found;
        }

        @Override
        public Bytes key() {
            return rows.key();
        }

        @Override
        public ByteBuffer value() {
            return rows.value();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
