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
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ranges at old revisions of keys that change often. The expected versions are those that were
/// read while their revision was the current one.
final class EventIndexTest {
    private static final int KEYS = 600;
    private static final KeyInterval ALL = new KeyInterval(Bytes.utf8("k"), Bytes.utf8("l"));

    private final Random random = new Random(Long.getLong("model.seed", 1));
    private final RecentPages pages = new RecentPages();
    @AutoClose private StateUnderTest state;
    private int scans;
    private int eventLookups;

    @TempDir private Path root;

    @BeforeEach
    void open() {
        state = new StateUnderTest(root, BackendKind.MEMTABLE.factory());
        state.useStamps();
    }

    @Test
    void allPagesShareOneScanAndLookUpFewEvents() {
        Result.Ranged old = change(4_000);
        change(2_000);
        state.reopen(root);
        var list = new PagedList(old);
        list.readPage();
        int scansOfFirstPage = scans;

        list.assertRest();

        assertThat(scans).isPositive().isEqualTo(scansOfFirstPage);
        assertThat(eventLookups).isLessThan(KEYS / 8);
        assertThat(pages.index(ALL, old.revision())).isNull();
    }

    @Test
    void aRecentRevisionScansNoEvents() {
        Result.Ranged old = change(2_000);
        change(200);

        new PagedList(old).assertRest();

        assertThat(scans).isZero();
    }

    @Test
    void listsThatDisplaceEachOtherDoNotScanAgain() {
        List<PagedList> lists = Stream.generate(() -> new PagedList(change(800))).limit(4).toList();
        change(2_000);
        lists.forEach(PagedList::readPage);
        int scansOfFirstPages = scans;

        assertThat(lists)
                .map(list -> indexed(pages.index(ALL, list.expected.revision()), list.expected) > 0)
                .containsExactly(false, false, true, true);
        lists.forEach(PagedList::readPage);
        lists.forEach(PagedList::assertRest);
        assertThat(scans).isEqualTo(scansOfFirstPages);
    }

    @Test
    void compactionsBeforeAndBetweenPagesChangeNoVersion() {
        Result.Ranged old = change(3_000);
        change(2_000);
        var list = new PagedList(old);

        compact(old.revision() - 300);
        list.readPage();
        compact(old.revision());

        list.assertRest();
        assertThat(scans).isPositive();
    }

    @Test
    void anIndexThatRunsOutOfMemoryHasNoOutdatedVersion() {
        Result.Ranged old = change(4_000);
        List<Integer> sizes = new ArrayList<>();

        for (int maxBytes = 5_000; maxBytes < 200_000; maxBytes += 5_000) {
            var index = new EventIndex(ALL, old.revision());
            try (ReadView view = state.applier().open()) {
                index.fill(view.rows(), maxBytes);
            }
            sizes.add(indexed(index, old));
        }

        assertThat(sizes).isSorted().startsWith(0);
        assertThat(sizes.stream().distinct()).hasSizeGreaterThan(2);
    }

    /// Returns how many keys the index has, after comparing their versions.
    private int indexed(EventIndex index, Result.Ranged expected) {
        int count = 0;
        try (ReadView view = state.applier().open()) {
            for (VersionedKeyValue kv : expected.kvs()) {
                StoredVersion found = index.find(kv.key(), view.rows());
                if (found != null) {
                    assertThat(found.toKeyValue(kv.key())).isEqualTo(kv);
                    count++;
                }
            }
        }
        return count;
    }

    /// Returns all keys after the changes.
    private Result.Ranged change(int commands) {
        for (int applied = 0; applied < commands; applied += 200) {
            state.applyAt(
                    1,
                    CommandAuthor.NONE,
                    Stream.generate(this::command).limit(200).toArray(Command[]::new));
        }
        return state.range(range(ALL, 0, 0));
    }

    /// Some delete several keys, and some put a value that is stored separately.
    private Command command() {
        int number = 1_000 + random.nextInt(KEYS);
        String key = "k" + number;
        return switch (random.nextInt(20)) {
            case 0 ->
                    new DeleteRange(
                            new KeyInterval(Bytes.utf8(key), Bytes.utf8("k" + (number + 3))),
                            false);
            case 1 -> StateUnderTest.put(key, "v".repeat(5_000) + random.nextInt());
            default -> StateUnderTest.put(key, "v" + random.nextInt());
        };
    }

    /// Opens the state again, so that views no longer show the rows from before the sweep.
    private void compact(long revision) {
        state.apply(new Compact(revision));
        state.applier().compactionCompleted().join();
        state.reopen(root);
    }

    private static Range range(KeyInterval keys, long limit, long revision) {
        return new Range(
                keys,
                limit,
                revision,
                Range.SortOrder.NONE,
                Range.SortTarget.KEY,
                false,
                false,
                Range.RevisionBounds.NONE);
    }

    private final class PagedList {
        private final Result.Ranged expected;
        private final List<VersionedKeyValue> read = new ArrayList<>();
        private boolean more = true;

        PagedList(Result.Ranged expected) {
            this.expected = expected;
        }

        void readPage() {
            Bytes from = read.isEmpty() ? ALL.from() : read.getLast().key().successor();
            Range request = range(new KeyInterval(from, ALL.end()), 150, expected.revision());
            try (ReadView view = state.applier().open()) {
                var keys = new KeyReader(new CountingReader(view.rows()));
                Result.Ranged page = new RangeQuery(keys, request, view.revision(), pages).run();
                read.addAll(page.kvs());
                more = page.more();
            }
        }

        void assertRest() {
            while (more) {
                readPage();
            }
            assertThat(read).isEqualTo(expected.kvs());
        }
    }

    private final class CountingReader implements Reader {
        private final Reader rows;

        CountingReader(Reader rows) {
            this.rows = rows;
        }

        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            eventLookups += table == Table.REVISIONS ? 1 : 0;
            return rows.get(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return rows.cursor(table, from, until);
        }

        @Override
        public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
            scans++;
            return rows.scan(table, from, until);
        }
    }
}
