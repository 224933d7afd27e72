package io.leme.store.mvcc.range;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.txn.TxnMemoryCheck;
import io.leme.store.mvcc.txn.TxnPath;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A separate value is read only by those who need its bytes.
final class SeparateValueReadsTest {
    private static final long REVISION = 5;

    @TempDir private Path root;
    private StateUnderTest state;
    private ReadView view;
    private final KeyReader keys = new KeyReader(new CountingReader());
    private int valuesRead;

    @BeforeEach
    void putLargeValues() {
        String large = "x".repeat(5_000);
        state = new StateUnderTest(root, BackendKind.HEAP.factory());
        state.apply(new RaiseFormat(2, List.of()));
        state.apply(put("a", large), put("b", large), put("c", large), put("a", large));
        view = state.applier().open();
    }

    @AfterEach
    void close() {
        view.close();
        state.close();
    }

    @Test
    void rangesReadTheValuesThatTheyReturn() {
        assertThat(readBy(range(0, 0, SortTarget.KEY, true))).isZero();
        assertThat(readBy(range(0, 4, SortTarget.MOD, true))).isZero();
        assertThat(readBy(range(1, 4, SortTarget.KEY, false))).isOne();
        assertThat(readBy(range(2, 0, SortTarget.MOD, false))).isEqualTo(2);
    }

    @Test
    void comparesOfRevisionsAndTheMemoryCheckReadNone() {
        var compare =
                new TxnCompare(
                        KeyInterval.EVERYTHING,
                        TxnCompare.Relation.GREATER,
                        new TxnCompare.Operand.ModRevision(0));
        var txn =
                new Transaction(
                        List.of(compare), List.of(Range.of(KeyInterval.EVERYTHING)), List.of());
        var limit = new MemoryLimit();

        assertThat(new TxnMemoryCheck(keys, REVISION, limit).fits(TxnPath.decide(txn, keys)))
                .isTrue();

        assertThat(valuesRead).isZero();
        long counted = 3 * MemoryLimit.ofRead(Bytes.utf8("a"), 5_000);
        assertThat(limit.tryAdd(MemoryLimit.MAX_BYTES - counted)).isTrue();
        assertThat(limit.tryAdd(1)).isFalse();
    }

    private int readBy(Range range) {
        valuesRead = 0;
        assertThat(new RangeQuery(keys, range, REVISION).run().count()).isEqualTo(3);
        return valuesRead;
    }

    private static Range range(long limit, long revision, SortTarget target, boolean keysOnly) {
        return new Range(
                KeyInterval.EVERYTHING,
                limit,
                revision,
                SortOrder.ASCEND,
                target,
                keysOnly,
                false,
                RevisionBounds.NONE);
    }

    private final class CountingReader implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            valuesRead += table == Table.VALUES ? 1 : 0;
            return view.rows().get(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return view.rows().cursor(table, from, until);
        }
    }
}
