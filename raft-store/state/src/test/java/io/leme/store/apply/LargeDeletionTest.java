package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// 140 keys of 1 MB, all of one lease: more than one command may take into memory.
@Tag("slow")
final class LargeDeletionTest {
    private static final int KEYS = 140;
    private static final long LEASE = 5;
    private static final DeleteRange EVERYTHING = new DeleteRange(KeyInterval.EVERYTHING, false);

    @TempDir private Path directory;
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void fill() {
        state = new StateUnderTest(directory, BackendKind.ROCKSDB.factory());
        state.apply(new GrantLease(LEASE, 60));
        String value = "x".repeat(1 << 20);
        for (int i = 0; i < KEYS; i++) {
            state.apply(put("key" + i, value, LEASE));
        }
    }

    @Test
    void whatDoesNotFitIntoMemoryIsRefusedBeforeItsFirstChange() {
        var refused = new Result.Rejected(StoreError.TOO_MUCH_AT_ONCE);
        Put small = put("small", "1");
        Range all = Range.of(KeyInterval.EVERYTHING);

        assertThat(state.apply(EVERYTHING)).containsExactly(refused);
        assertThat(state.apply(new RevokeLease(LEASE))).containsExactly(refused);
        assertThat(state.apply(new Transaction(List.of(), List.of(small, EVERYTHING), List.of())))
                .containsExactly(refused);
        assertThat(state.apply(new Transaction(List.of(), List.of(small, all), List.of())))
                .containsExactly(refused);
        assertThat(state.apply(new Transaction(List.of(), overwritings(), List.of())))
                .containsExactly(refused);

        assertThat(count()).isEqualTo(KEYS);
    }

    @Test
    void partsOfItAreDeletedAndOneEntryTakesNoMoreThanFits() {
        var most = new DeleteRange(new KeyInterval(Bytes.utf8("key"), Bytes.utf8("key7")), false);
        Put small = put("small", "1");

        assertThat(state.apply(most, EVERYTHING, small))
                .containsExactly(
                        new Result.Deleted(KEYS + 2, 107, List.of()),
                        new Result.Deleted(KEYS + 3, KEYS - 107, List.of()),
                        new Result.Rejected(StoreError.TOO_MANY_REQUESTS));
        assertThat(state.apply(small)).hasOnlyElementsOfType(Result.PutDone.class);
    }

    @Test
    void aLeaseThatHoldsTooMuchEndsInParts() {
        assertThat(state.apply(new ExpireLease(LEASE, 1))).hasOnlyElementsOfType(Result.Done.class);
        assertThat(count()).isPositive().isLessThan(KEYS);

        assertThat(state.apply(new ExpireLease(LEASE, 1)))
                .hasOnlyElementsOfType(Result.LeaseRevoked.class);
        assertThat(count()).isZero();
    }

    private static List<TxnOperation> overwritings() {
        List<TxnOperation> puts = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            puts.add(put("key" + i, "", LEASE));
        }
        return puts;
    }

    private long count() {
        return state.range(Range.of(KeyInterval.EVERYTHING)).count();
    }
}
