package io.leme.store.fairness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.error.StoreErrorException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class FairExecutorTest {
    private final AtomicLong nanos = new AtomicLong();
    private final FairExecutor executor =
            new FairExecutor("test", new FairExecutor.Limits(1, 1, 30), nanos::get, _ -> {});
    private final CompletableFuture<Void> queued = new CompletableFuture<>();
    private final StringBuilder slices = new StringBuilder();
    private final TestCall alice = new TestCall("a", 1);
    private final TestCall bob = new TestCall("b", 1);

    @AfterEach
    void close() {
        queued.complete(null);
        executor.close();
    }

    @Test
    void aLongScanPausesForTheShortOneOfAnotherClient() {
        run(scan(alice, "a", 5), scan(bob, "b", 2));

        assertThat(slices).hasToString("ababaaa");
        assertThat(bob.wasHeldBack()).isFalse();
    }

    @Test
    void theScansOfOneFlowRunOneAfterTheOther() {
        run(scan(alice, "1", 6), scan(alice, "2", 2));

        assertThat(slices).hasToString("11111122");
        assertThat(alice.wasHeldBack()).isTrue();
    }

    @Test
    void noScanStartsAtTheLimitOfPausedTasks() {
        run(scan(alice, "a", 3), scan(bob, "b", 3), scan(new TestCall("c", 1), "c", 1));

        assertThat(slices).hasToString("abbbcaa");
    }

    @Test
    void aScanEndsWithItsCaller() {
        CompletableFuture<Void> endless = scan(alice, "a", Integer.MAX_VALUE);
        executor.execute(bob, alice::cancel);

        assertThatThrownBy(() -> run(endless)).hasCauseInstanceOf(StoreErrorException.class);
        run(scan(bob, "b", 1));
    }

    @Test
    void closingEndsAPausedScan() {
        CompletableFuture<Void> endless = scan(alice, "a", Integer.MAX_VALUE);
        executor.execute(bob, executor::close);

        assertThatThrownBy(() -> run(endless)).hasCauseInstanceOf(StoreErrorException.class);
    }

    @Test
    void aFloodIsRefusedBeforeOtherClientsAre() {
        assertThatThrownBy(() ->
                        IntStream.range(0, 30).forEach(_ -> executor.execute(alice, queued::join)))
                .isInstanceOf(RejectedExecutionException.class);

        run(scan(bob, "b", 1));
        assertThat(slices).hasToString("b");
    }

    private void run(CompletableFuture<?>... scans) {
        queued.complete(null);
        CompletableFuture.allOf(scans).join();
    }

    private CompletableFuture<Void> scan(Requester call, String name, int length) {
        return CompletableFuture.runAsync(
                () -> {
                    queued.join();
                    for (int slice = 0; slice < length; slice++) {
                        slices.append(name);
                        nanos.addAndGet(FairExecutor.SLICE_NANOS);
                        IntStream.range(0, FairExecutor.CHECKPOINTS_PER_CHECK)
                                .forEach(_ -> FairExecutor.checkpoint());
                    }
                },
                task -> executor.execute(call, task));
    }
}
