package io.leme.store.apply;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.FollowState;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.Result;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.StoreError;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A state of revision 2, after a restore or a forced start.
final class AwaitedBumpTest {
    private static final StateRestore USUAL = StateRestore.afterLoss(OptionalLong.empty());

    @TempDir private Path root;

    @BeforeEach
    void write() {
        try (var state = new StateUnderTest(root, BackendKind.HEAP.factory())) {
            state.apply(put("a", "1"));
        }
    }

    @Test
    void noKeyChangesBeforeTheFirstBumpAndLaterBumpsHaveNoEffect() {
        try (var state = after(USUAL::run)) {
            assertThat(state.apply(put("a", "2")))
                    .containsExactly(new Result.Rejected(StoreError.NO_LEADER));

            state.apply(new BumpRevision(500), new BumpRevision(900), put("a", "3"));
            state.reopen(root);
            state.apply(new BumpRevision(900));

            assertThat(state.applier().revision()).isEqualTo(501);
            assertThat(state.applier().position().compactRevision()).isEqualTo(500);
        }
    }

    @Test
    void aGivenBumpIsAddedAtOnceAndCompacts() {
        try (var state = after(StateRestore.afterLoss(OptionalLong.of(10))::run)) {
            assertThat(state.applier().awaitsBump()).isFalse();
            assertThat(state.applier().position().compactRevision()).isEqualTo(12);
        }
    }

    @Test
    void aBumpOfZeroKeepsRevisionAndHistoryEvenOfAStateThatAwaitedOne() {
        try (var state =
                after(closed -> {
                    USUAL.run(closed);
                    StateRestore.afterLoss(OptionalLong.of(0)).run(closed);
                })) {
            assertThat(state.applier().awaitsBump()).isFalse();
            assertThat(state.applier().revision()).isEqualTo(2);
            assertThat(state.applier().position().compactRevision()).isEqualTo(-1);
        }
    }

    @Test
    void aForcedMemberAwaitsABump() {
        try (var state = after(AwaitedBumpTest::force)) {
            assertThat(state.applier().awaitsBump()).isTrue();
        }
    }

    @Test
    void aForcedStandbyKeepsTheRevisionsOfItsSource() {
        var following = new FollowRow(FollowState.NONE.imported(0), 0, false);
        try (var state =
                after(closed -> {
                    Batch batch = closed.newBatch();
                    batch.put(Table.META, FollowRow.KEY, following.toRow());
                    closed.write(batch);
                    force(closed);
                })) {
            assertThat(state.applier().awaitsBump()).isFalse();
        }
    }

    private static void force(Backend closed) {
        var self = new MemberRecord(1, "a", List.of("http://a:1"), List.of());
        var _ = new SoleMemberReset(self, Set.of(), USUAL).run(closed, new LogPosition(1, 1));
    }

    private StateUnderTest after(Consumer<Backend> change) {
        try (Backend closed = BackendKind.HEAP.factory().open(new StateDirectory(root).current())) {
            change.accept(closed);
        }
        var state = new StateUnderTest(root, BackendKind.HEAP.factory());
        // The state counts as the first two entries.
        state.apply();
        state.apply();
        return state;
    }
}
