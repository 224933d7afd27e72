package io.leme.store.service;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.storage.NotInMemoryException;
import io.leme.store.storage.StorageException;
import io.leme.store.telemetry.CallStages;
import io.leme.store.telemetry.StageRecorder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A pending read: its function, the times at which it passed each stage, and the future of its
/// result. All in one object, because one is created for every range.
///
/// Threads: one at a time, each of which hands it over to the next.
final class ReadTask<A> extends CompletableFuture<A> implements Runnable, StageRecorder {
    private final ReadViewSource views;
    private Executor lane;
    private Function<ReadView, A> reader;
    private @Nullable Runnable whenFull;
    private final Ticker ticker;
    private final RangeLatencyMetrics times;
    private final long createdNanos;
    private long confirmedNanos = CallStages.NEVER;
    private long startedNanos = CallStages.NEVER;
    private long readNanos = CallStages.NEVER;

    ReadTask(
            ReadViewSource views,
            Executor lane,
            Function<ReadView, A> reader,
            Ticker ticker,
            RangeLatencyMetrics times) {
        this.times = times;
        this.views = views;
        this.lane = lane;
        this.reader = reader;
        this.ticker = ticker;
        this.createdNanos = ticker.nanos();
    }

    /// Has another reader repeat the read in another lane, if there is no memory for its response.
    ReadTask<A> whenFull(Executor otherLane, Function<ReadView, A> otherReader) {
        whenFull =
                () -> {
                    whenFull = null;
                    lane = otherLane;
                    reader = otherReader;
                    queue();
                };
        return this;
    }

    /// Has to be called when the read index is reached.
    ///
    /// @return the time since the read was created, in nanoseconds
    long confirmed() {
        confirmedNanos = ticker.nanos();
        return confirmedNanos - createdNanos;
    }

    /// Queues the read, or fails it when the queue is full.
    void queue() {
        try {
            lane.execute(this);
        } catch (RejectedExecutionException full) {
            completeExceptionally(new StoreErrorException(StoreError.TOO_MANY_REQUESTS));
        }
    }

    // Every exception must reach the caller, also one by a programming error.
    @Override
    @SuppressWarnings("IllegalCatch")
    public void run() {
        try (ReadView view = views.open()) {
            FairExecutor.checkpoint();
            read(view);
        } catch (RuntimeException failure) {
            completeExceptionally(failure);
        }
    }

    /// Reads from memory, or queues the read if it needs the disk.
    ///
    /// @param inMemory opened after [#confirmed]
    void readInMemoryOrQueue(ReadView inMemory) {
        try {
            read(inMemory);
        } catch (NotInMemoryException onDisk) {
            queue();
        }
    }

    @SuppressWarnings("IllegalCatch")
    private void read(ReadView view) {
        startedNanos = ticker.nanos();
        try {
            A answer = reader.apply(view);
            readNanos = ticker.nanos();
            times.read(true, readNanos - startedNanos);
            complete(answer);
        } catch (NotInMemoryException onDisk) {
            throw onDisk;
        } catch (RuntimeException failure) {
            if (whenFull != null
                    && failure instanceof StoreErrorException refused
                    && refused.error() == StoreError.NO_ROOM_FOR_ANSWER) {
                whenFull.run();
                return;
            }
            times.read(false, ticker.nanos() - startedNanos);
            if (failure instanceof StorageException) {
                times.storageFailed();
            }
            completeExceptionally(failure);
        }
    }

    @Override
    public List<CallStages.Stage> stages(long beganNanos, long endedNanos) {
        return new CallStages(beganNanos, endedNanos)
                .then("checked", createdNanos)
                .then("confirmed", confirmedNanos)
                .then("queued", startedNanos)
                .then("read", readNanos)
                .last("answered");
    }
}
