package io.leme.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.base.Bytes;
import io.leme.store.error.StoreError;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.fairness.Flow;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A state is replaced only when its views are closed, so their tasks have to get a turn.
final class WithdrawalUnderScansTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final AtomicLong nanos = new AtomicLong();
    private final FairExecutor lane =
            new FairExecutor("test", new FairExecutor.Limits(1, 1, 9), nanos::get, _ -> {});
    private final SnapshotPublisher publisher = new SnapshotPublisher();
    private Backend backend;

    @BeforeEach
    void open(@TempDir Path root) {
        backend = BackendKind.HEAP.factory().open(root);
        publisher.publish(backend.snapshot(), StatePosition.FRESH, KeyCounter.of(backend));
    }

    @AfterEach
    void close() {
        publisher.close();
        lane.close();
        backend.close();
    }

    @Test
    void aPausedScanEndsAlthoughTheRunningReadNeedsTheNextState() {
        ReadView view = publisher.open();
        CompletableFuture<Void> paused = submit("a", () -> scanWithoutEnd(view));

        var _ =
                submit(
                        "b",
                        () -> {
                            publisher.withdraw();
                            publisher.open().close();
                        });

        assertThat(paused)
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining(StoreError.STOPPED.text());
        assertThat(publisher.openViews()).isZero();
    }

    private void scanWithoutEnd(ReadView view) {
        try (view) {
            while (view.rows().get(Table.LIVE, Bytes.utf8("absent")) == null) {
                nanos.addAndGet(100_000);
            }
        }
    }

    private CompletableFuture<Void> submit(String client, Runnable read) {
        return CompletableFuture.runAsync(
                read, task -> lane.execute(() -> new Flow(client, 1), task));
    }
}
