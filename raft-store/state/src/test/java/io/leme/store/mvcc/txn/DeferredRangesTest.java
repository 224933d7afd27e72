package io.leme.store.mvcc.txn;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.compaction.CompactionSweepTest;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.CancellableReader;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.IndexedBatch;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Apply leaves long ranges unread, and still refuses what a member that reads them refuses.
final class DeferredRangesTest {
    private static final KeyInterval ALL = KeyInterval.ofPrefix(Bytes.utf8("k"));
    private static final Range OLDEST =
            new Range(
                    ALL,
                    1,
                    0,
                    SortOrder.ASCEND,
                    SortTarget.CREATE,
                    false,
                    false,
                    RevisionBounds.NONE);

    /// With a key of two bytes, 128 reads of this value reach the limit exactly.
    private static final String LARGE = "x".repeat((1 << 20) - 152);

    @TempDir private Path root;
    @AutoClose private Backend backend;
    private KeySpaceWriter keys;
    private long visitedRows;

    @BeforeEach
    void open() {
        backend = HeapBackend.open(root);
        CompactionSweepTest.change(
                backend,
                writer -> IntStream.range(0, 500).forEach(i -> writer.put(put("m" + i, ""))));
        var rows =
                new IndexedBatch(
                        new CancellableReader(backend, () -> visitedRows++), backend.newBatch());
        keys =
                new KeySpaceWriter(
                        rows,
                        new LatestVersionCache(1 << 20),
                        KeyCounter.of(backend),
                        new LeaseTable(rows),
                        StatePosition.read(backend));
    }

    @Test
    void aRangeInAWriteIsMeasuredOnceAndNeverRead() {
        Transaction lock = txn(List.of(put("lock", ""), Range.of(KeyInterval.EVERYTHING)));
        keys.txn(lock);
        visitedRows = 0;

        assertThat(keys.txn(lock).hasDeferredRanges()).isTrue();
        assertThat(keys.isFull()).isFalse();
        assertThat(visitedRows).isZero();
    }

    @Test
    void aRangeThatHasGrownSinceItWasMeasuredIsRefusedFromTheFirstByteTooMany() {
        Transaction reads = txn(Collections.nCopies(128, OLDEST));
        keys.txn(reads);
        keys.put(put("k1", LARGE + "x"));

        assertThatThrownBy(() -> keys.txn(reads)).hasMessage(StoreError.TOO_MUCH_AT_ONCE.text());

        keys.put(put("k1", LARGE));
        assertThat(keys.txn(reads)).isInstanceOf(Result.TxnDone.class);
    }

    @Test
    void anEntryIsFullByItsResultsAndNotByTheirBounds() {
        keys.put(put("k0", ""));
        keys.put(put("k1", LARGE));
        for (int i = 0; i < 3; i++) {
            keys.txn(txn(Collections.nCopies(100, OLDEST)));
            assertThat(keys.isFull()).isFalse();
        }

        keys.txn(txn(Collections.nCopies(127, Range.of(ALL))));
        assertThat(keys.isFull()).isFalse();
        keys.txn(txn(List.of(Range.of(ALL))));
        assertThat(keys.isFull()).isTrue();
    }

    private static Transaction txn(List<TxnOperation> operations) {
        return new Transaction(List.of(), operations, List.of());
    }
}
