package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.VersionedKeyValue;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A put skips the cached value that it replaces, and whoever needs that value still gets it.
class ReplacedValueTest {
    private static final Bytes KEY = Bytes.utf8("a");
    private static final Bytes CACHED = Bytes.utf8("c".repeat(3000));
    private static final String NEXT = "n".repeat(3000);
    private static final long CACHED_REVISION = 3;

    @AutoClose private StateUnderTest state;

    @BeforeEach
    void cacheALargeRow(@TempDir Path root) {
        state = new StateUnderTest(root, BackendKind.HEAP.factory());
        state.observer().needsPreviousValues = false;
        state.apply(put("a", "b".repeat(3000)));
        state.apply(put("a", CACHED.toUtf8()));
    }

    @Test
    void aValueThatNobodyNeedsIsLeftOutOfTheEvent() {
        state.apply(put("a", NEXT));

        assertThat(state.revisions().getLast().lacksPrevious()).isTrue();
        assertThat(valueAt(CACHED_REVISION)).isEqualTo(CACHED);
    }

    @Test
    void aWatcherOfPreviousValuesGetsIt() {
        state.observer().needsPreviousValues = true;
        state.apply(put("a", NEXT));

        assertThat(state.revisions().getLast().events().getFirst().previous())
                .map(VersionedKeyValue::value)
                .contains(CACHED);
    }

    @Test
    void aLaterOperationOfTheTransactionCanRestoreIt() {
        state.apply(
                new Transaction(
                        List.of(),
                        List.of(
                                put("a", NEXT),
                                new DeleteRange(new KeyInterval(KEY, KeyInterval.OPEN_END), false),
                                new Put(KEY, Bytes.EMPTY, 0, false, true, false)),
                        List.of()));

        assertThat(valueAt(CACHED_REVISION + 1)).isEqualTo(CACHED);
    }

    @Test
    void aValueWhoseEventWasCompactedStaysInTheHistory() {
        state.apply(put("b", ""));
        state.apply(new Compact(CACHED_REVISION + 1));
        state.applier().compactionCompleted().join();
        state.apply(put("a", NEXT));

        assertThat(valueAt(CACHED_REVISION + 1)).isEqualTo(CACHED);
    }

    private Bytes valueAt(long revision) {
        try (var view = state.applier().open()) {
            return view.range(Range.of(KeyInterval.single(KEY)).atRevision(revision))
                    .kvs()
                    .getFirst()
                    .value();
        }
    }
}
