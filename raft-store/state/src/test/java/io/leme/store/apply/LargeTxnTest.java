package io.leme.store.apply;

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
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Small transactions that answer a key of 1 MB so often that a member could not hold it.
final class LargeTxnTest {
    private static final int TOO_OFTEN = 130;
    private static final String MEGABYTE = "x".repeat(1 << 20);
    private static final Result REFUSED = new Result.Rejected(StoreError.TOO_MUCH_AT_ONCE);

    @TempDir private Path directory;
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void fill() {
        state = new StateUnderTest(directory, BackendKind.HEAP.factory());
        state.apply(put("a", "small"));
        state.apply(put("z", MEGABYTE));
    }

    @Test
    void aKeyCountsEachTimeThatItIsRead() {
        List<TxnOperation> half = Collections.nCopies(TOO_OFTEN / 2, get("z"));
        Transaction nested = txn(half);

        assertThat(state.apply(txn(List.of(nested, nested)))).containsExactly(REFUSED);
        assertThat(state.apply(nested)).hasOnlyElementsOfType(Result.TxnDone.class);
    }

    @Test
    void valuesThatAreNotAnsweredDoNotCount() {
        KeyInterval large = KeyInterval.single(Bytes.utf8("z"));
        Range keyAlone = range(large, 0, SortOrder.NONE, true, false);
        Range count = range(large, 0, SortOrder.NONE, false, true);

        assertThat(state.apply(often(keyAlone), often(count)))
                .hasOnlyElementsOfType(Result.TxnDone.class);
    }

    @Test
    void ofALimitedRangeTheKeysThatAreAnsweredCount() {
        Range first = range(KeyInterval.EVERYTHING, 1, SortOrder.ASCEND, false, false);
        Range last = range(KeyInterval.EVERYTHING, 1, SortOrder.DESCEND, false, false);

        assertThat(state.apply(often(first))).hasOnlyElementsOfType(Result.TxnDone.class);
        assertThat(state.apply(often(last))).containsExactly(REFUSED);
    }

    @Test
    void whatATransactionPutsCountsWhereItReadsIt() {
        Transaction reads = often(get("new"));

        assertThat(state.apply(txn(List.of(put("new", MEGABYTE), reads)))).containsExactly(REFUSED);
        assertThat(state.get("new").count()).isZero();
    }

    @Test
    void anEntryTakesNoMoreReadsThanFit() {
        Transaction reads = txn(Collections.nCopies(TOO_OFTEN / 2, get("z")));

        List<Result> results = state.apply(reads, reads, reads);

        assertThat(results.subList(0, 2)).hasOnlyElementsOfType(Result.TxnDone.class);
        assertThat(results.getLast()).isEqualTo(new Result.Rejected(StoreError.TOO_MANY_REQUESTS));
    }

    @Test
    void aViewRefusesThemToo() {
        try (ReadView view = state.applier().open()) {
            assertThatThrownBy(() -> view.readOnly(often(get("z"))))
                    .isInstanceOf(StoreErrorException.class)
                    .hasMessage(StoreError.TOO_MUCH_AT_ONCE.text());
        }
    }

    private static Transaction often(TxnOperation operation) {
        return txn(Collections.nCopies(TOO_OFTEN, operation));
    }

    private static Transaction txn(List<TxnOperation> operations) {
        return new Transaction(List.of(), operations, List.of());
    }

    private static Range get(String key) {
        return Range.of(KeyInterval.single(Bytes.utf8(key)));
    }

    private static Range range(
            KeyInterval keys, long limit, SortOrder order, boolean keysOnly, boolean countOnly) {
        return new Range(
                keys, limit, 0, order, SortTarget.KEY, keysOnly, countOnly, RevisionBounds.NONE);
    }
}
