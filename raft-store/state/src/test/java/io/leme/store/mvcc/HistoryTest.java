package io.leme.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// How much history one call gives; what it gives is the business of transcripts and the model.
final class HistoryTest {
    @TempDir private Path root;

    @ParameterizedTest
    @EnumSource
    void aRevisionIsNeverCutInTwo(BackendKind kind) {
        try (var state = new StateUnderTest(root, kind.factory());
                ReadView view = wideRevisions(state)) {
            ReadView.History history =
                    view.history(KeyInterval.EVERYTHING::contains, 0, 9, 1, false);

            assertThat(history.revisions()).hasSize(1);
            assertThat(history.revisions().getFirst().events()).hasSize(20);
            assertThat(history.scannedTo()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void largeValuesEndACallEarlyAndNothingIsLost(BackendKind kind) {
        String megabyte = "x".repeat(1 << 20);
        try (var state = new StateUnderTest(root, kind.factory())) {
            for (int i = 0; i < 20; i++) {
                state.apply(StateUnderTest.put("key " + i, megabyte));
            }
            try (ReadView view = state.applier().open()) {
                ReadView.History first =
                        view.history(KeyInterval.EVERYTHING::contains, 2, 21, 1000, true);
                assertThat(first.revisions()).hasSizeBetween(1, 10);
                assertThat(first.scannedTo()).isEqualTo(first.revisions().getLast().revision());

                assertThat(revisions(view, 2)).hasSize(20).isSorted();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatDoesNotMatchIsPassedOver(BackendKind kind) {
        try (var state = new StateUnderTest(root, kind.factory());
                ReadView view = wideRevisions(state)) {
            KeyInterval none = KeyInterval.single(Bytes.utf8("none"));

            ReadView.History history = view.history(none::contains, 2, view.revision(), 1, true);

            assertThat(history.revisions()).isEmpty();
            assertThat(history.scannedTo()).isEqualTo(view.revision());
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFutureRevisionHasNoHistoryAndIsNotSkipped(BackendKind kind) {
        try (var state = new StateUnderTest(root, kind.factory());
                ReadView view = wideRevisions(state)) {
            ReadView.History history =
                    view.history(KeyInterval.EVERYTHING::contains, 50, 90, 1, true);

            assertThat(history.revisions()).isEmpty();
            assertThat(history.scannedTo()).isEqualTo(49);
        }
    }

    @ParameterizedTest
    @EnumSource
    void manyEventsThatDoNotMatchEndACall(BackendKind kind) {
        List<TxnOperation> puts = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            puts.add(StateUnderTest.put("key " + i, "x"));
        }
        try (var state = new StateUnderTest(root, kind.factory())) {
            for (int i = 0; i < 8; i++) {
                state.apply(new Transaction(List.of(), puts, List.of()));
            }
            try (ReadView view = state.applier().open()) {
                assertThat(view.history(_ -> false, 2, 9, 1, false).scannedTo()).isEqualTo(7);
            }
        }
    }

    /// Two revisions of 20 events each.
    private static ReadView wideRevisions(StateUnderTest state) {
        List<TxnOperation> puts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            puts.add(StateUnderTest.put("key " + i, "x"));
        }
        state.apply(new Transaction(List.of(), puts, List.of()));
        state.apply(new DeleteRange(KeyInterval.EVERYTHING, false));
        return state.applier().open();
    }

    private static List<Long> revisions(ReadView view, long from) {
        List<Long> revisions = new ArrayList<>();
        long next = from;
        while (next <= view.revision()) {
            ReadView.History part =
                    view.history(
                            KeyInterval.EVERYTHING::contains, next, view.revision(), 1000, false);
            part.revisions().forEach(revision -> revisions.add(revision.revision()));
            next = part.scannedTo() + 1;
        }
        return revisions;
    }
}
