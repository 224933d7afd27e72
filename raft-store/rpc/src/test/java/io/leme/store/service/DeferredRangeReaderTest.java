package io.leme.store.service;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreError;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeferredRangeReaderTest {
    private static final Transaction LOCK =
            new Transaction(
                    List.of(), List.of(put("a", "1"), Range.of(KeyInterval.EVERYTHING)), List.of());

    private static final int LARGE_BYTES = 1000;

    @TempDir private Path root;
    private final Queue<Runnable> lane = new ArrayDeque<>();
    private final Queue<Runnable> largeLane = new ArrayDeque<>();
    @AutoClose private StateUnderTest state;

    @BeforeEach
    void open() {
        state = new StateUnderTest(root, BackendKind.HEAP.factory());
    }

    @Test
    void aLargeResultWaitsForItsOwnLane() {
        state.apply(put("b", "x".repeat(LARGE_BYTES)));
        CompletableFuture<Result> answer = propose(Runnable::run);
        assertThat(answer).isNotDone();

        largeLane.remove().run();

        assertThat(((Result.TxnDone) answer.resultNow()).responses())
                .endsWith(state.range(Range.of(KeyInterval.EVERYTHING)));
    }

    @Test
    void aRangeShowsTheStateOfItsTransactionAfterThatIsCompacted() {
        CompletableFuture<Result> answer = propose(lane::add);
        Result.Ranged expected = state.range(Range.of(KeyInterval.EVERYTHING));
        assertThat(state.applier().openViews()).isZero();
        state.apply(put("a", "2"), put("b", "2"), new Compact(4));
        state.applier().defragment();

        lane.remove().run();

        assertThat(((Result.TxnDone) answer.resultNow()).responses()).endsWith(expected);
        assertThat(state.applier().openViews()).isZero();
    }

    @Test
    void aCommittedWriteIsNotReportedAsRefusedWhenTheQueueIsFull() {
        CompletableFuture<Result> answer =
                propose(_ -> {
                    throw new RejectedExecutionException();
                });

        assertThat(answer.exceptionNow()).hasMessage(StoreError.TIMEOUT.text());
    }

    @Test
    void aWaitingRangeDoesNotKeepTheStateFromClosing() {
        CompletableFuture<Result> answer = propose(lane::add);
        state.apply(new Compact(2));

        state.reopen(root);
        lane.remove().run();

        assertThat(answer.exceptionNow()).hasMessage(StoreError.TIMEOUT.text());
    }

    private CompletableFuture<Result> propose(Executor reads) {
        Proposer proposer =
                command -> {
                    state.apply(command);
                    return CompletableFuture.completedFuture(state.lastResult());
                };
        return new DeferredRangeReader(
                        proposer, state.applier()::hold, reads, largeLane::add, LARGE_BYTES)
                .run(LOCK);
    }
}
