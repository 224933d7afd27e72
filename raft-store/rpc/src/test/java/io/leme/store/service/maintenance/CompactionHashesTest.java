package io.leme.store.service.maintenance;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.command.Compact;
import io.leme.store.mvcc.ReadView;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.maintenance.CompactionHashes.Recorded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One key that was written at the revisions 2 to 31.
class CompactionHashesTest {
    private final List<Runnable> reads = new ArrayList<>();
    private long stateBytes;
    private StateUnderTest state;
    private CompactionHashes hashes;

    @BeforeEach
    void open(@TempDir Path directory) {
        state = new StateUnderTest(directory, BackendKind.HEAP.factory());
        hashes =
                new CompactionHashes(
                        state.applier(), () -> stateBytes, new BoundedExecutor(reads::add));
        for (int i = 0; i < 30; i++) {
            state.apply(put("k", "v" + i));
        }
    }

    @AfterEach
    void noViewStaysOpen() {
        reads.forEach(Runnable::run);
        assertThat(state.applier().openViews()).isZero();
        state.close();
    }

    @Test
    void theHashIsThatBeforeTheCompactionAlsoWhenItIsComputedAfterIt() {
        int before = hash(10);
        compact(10);
        state.applier().compactionCompleted().join();
        var recorded = hashes.at(10);
        assertThat(hashes.finished()).isNotDone();

        reads.removeFirst().run();

        assertThat(recorded.join()).contains(new Recorded(before, -1));
        assertThat(hash(10)).isNotEqualTo(before);
    }

    @Test
    void theLastTenAreKept() {
        for (long revision = 2; revision <= 12; revision++) {
            compact(revision);
            reads.removeFirst().run();
        }

        assertThat(hashes.at(2).join()).isEmpty();
        assertThat(hashes.at(3).join().map(Recorded::compactRevision)).contains(2L);
    }

    @Test
    void noMoreThanTenWait() {
        for (long revision = 2; revision <= 30; revision++) {
            compact(revision);
        }

        assertThat(reads).hasSize(CompactionHashes.KEPT);
    }

    @Test
    void aLargeStateIsHashedOnceSomebodyHasAsked() {
        stateBytes = CompactionHashes.SMALL_STATE_BYTES + 1;
        compact(5);
        assertThat(reads).isEmpty();

        assertThat(hashes.at(5).join()).isEmpty();
        compact(6);
        assertThat(reads).hasSize(1);
    }

    private void compact(long revision) {
        hashes.compacting(revision);
        state.apply(new Compact(revision));
    }

    private int hash(long revision) {
        try (ReadView view = state.applier().open()) {
            return view.hashKv(revision);
        }
    }
}
