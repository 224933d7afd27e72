package io.leme.store.mvcc.range;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.RevokeLease;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.CancellableReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ranges over several buckets of keys: their results, and how many rows they visit.
final class LongRangeTest {
    private static final int KEYS = 8_000;
    private static final KeyInterval ALL = KeyInterval.ofPrefix(Bytes.utf8("k"));

    @TempDir private Path root;
    private final RecentPages pages = new RecentPages();
    private final Random random = new Random(5);
    @AutoClose private StateUnderTest state;
    private long visitedRows;

    @BeforeEach
    void fill() {
        state = new StateUnderTest(root, BackendKind.ROCKSDB.factory());
        state.useStamps();
        state.applyAt(1_000, CommandAuthor.NONE);
        for (int first = 0; first < KEYS; first += 500) {
            putAll(first, 500);
        }
    }

    @Test
    void aDescendingPageVisitsItsOwnKeysAndTheChangesSinceTheLastOne() {
        long before = state.applier().revision();
        Range last = range(ALL, 3, SortOrder.DESCEND, SortTarget.KEY);
        assertThat(rowsOf(last, KEYS)).isLessThan(KEYS / 2);
        state.apply(delete(KEYS - 1), put(key(KEYS - 2), "new"));

        assertThat(rowsOf(last, KEYS - 1)).isLessThan(10);
        assertThat(rowsOf(last.atRevision(before), KEYS)).isLessThan(30);
    }

    @Test
    void aCountAtAnOldRevisionVisitsOnlyTheEndsOfItsRange() {
        long before = state.applier().revision();
        state.apply(delete(4_000), put(key(4_000) + "a", ""), put(key(4_000) + "b", ""));
        for (int first = 0; first < KEYS; first += 500) {
            putAll(first, 500);
        }

        Range page = range(ALL, 1, SortOrder.NONE, SortTarget.KEY);
        assertThat(rowsOf(page.atRevision(before), KEYS)).isLessThan(5_000);
    }

    @Test
    void namesAndSortedKeysAreScannedOnce() {
        Range names = range(ALL, 0, SortOrder.NONE, SortTarget.KEY);
        assertThat(rowsOf(names, KEYS)).isGreaterThan(KEYS);
        state.apply(delete(0), put("other", ""));

        assertThat(rowsOf(names, KEYS - 1)).isLessThan(10);
        assertThat(rowsOf(range(ALL, 1, SortOrder.ASCEND, SortTarget.CREATE), KEYS - 1)).isZero();
    }

    @Test
    void resultsEqualThoseOfPlainScansWhileKeysChangeAndAreCompacted() {
        List<KeyInterval> intervals =
                List.of(
                        KeyInterval.EVERYTHING,
                        new KeyInterval(Bytes.utf8(key(900)), Bytes.utf8(key(3_000))),
                        new KeyInterval(Bytes.utf8(key(7_500)), KeyInterval.OPEN_END));
        long oldest = state.applier().revision() - 20;
        for (int round = 0; round < 120; round++) {
            int near = random.nextBoolean() ? KEYS - 1 - random.nextInt(9) : random.nextInt(KEYS);
            state.apply(delete(near), put(key(near - 1), ""), put(key(near) + round, ""));
            long current = state.applier().revision();
            if (round % 30 == 29) {
                oldest = current - 2;
                state.apply(new Compact(oldest));
                state.applier().defragment();
            }
            Range request =
                    range(
                                    intervals.get(round % 3),
                                    random.nextInt(3) * 4L,
                                    random.nextBoolean() ? SortOrder.ASCEND : SortOrder.DESCEND,
                                    random.nextInt(3) == 0 ? SortTarget.MOD : SortTarget.KEY)
                            .atRevision(
                                    random.nextBoolean() ? 0 : random.nextLong(oldest, current));
            try (ReadView view = state.applier().open()) {
                var plain = new RangeQuery(new KeyReader(view.rows()), request, current);
                assertThat(view.range(request)).as("%s", request).isEqualTo(plain.run());
            }
        }
    }

    @Test
    void aRevokedLeaseTakesItsKeysFromAmongTheOthers() {
        state.apply(new GrantLease(1, 60));
        state.apply(
                IntStream.range(0, 200)
                        .mapToObj(i -> put(key(i * 3 / 2), "", 1))
                        .toArray(Command[]::new));

        state.apply(new RevokeLease(1));

        assertThat(state.range(Range.of(ALL)).kvs())
                .hasSize(KEYS - 200)
                .allMatch(kv -> kv.lease() == 0);
    }

    private long rowsOf(Range request, long expectedCount) {
        visitedRows = 0;
        try (ReadView view = state.applier().open()) {
            var rows = new CancellableReader(view.rows(), () -> visitedRows++);
            var keys = new KeyReader(rows, KeyCounter.of(view.rows()).histogram());
            assertThat(new RangeQuery(keys, request, view.revision(), pages).run().count())
                    .isEqualTo(expectedCount);
        }
        return visitedRows;
    }

    private void putAll(int first, int count) {
        state.apply(
                IntStream.range(first, first + count)
                        .mapToObj(i -> put(key(i), "v"))
                        .toArray(Command[]::new));
        try (ReadView view = state.applier().open()) {
            pages.publishing(state.applier().position(), KeyCounter.of(view.rows()).histogram());
        }
    }

    private static DeleteRange delete(int number) {
        return new DeleteRange(KeyInterval.single(Bytes.utf8(key(number))), false);
    }

    private static String key(int number) {
        return "k" + (10_000 + number);
    }

    private static Range range(KeyInterval keys, long limit, SortOrder order, SortTarget target) {
        return new Range(keys, limit, 0, order, target, true, false, RevisionBounds.NONE);
    }
}
