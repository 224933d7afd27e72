package io.leme.machinery.workqueue;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WorkGateTest {
    private final WorkGate gate = new WorkGate();
    private final List<Long> written = new CopyOnWriteArrayList<>();

    @Test
    void workThatAResetHasOvertakenCannotWriteOnAnyThread() throws Exception {
        gate.arm();
        Runnable task = gate.pass(() -> WorkGate.inCurrentEpoch(this::write));
        Supplier<Boolean> request = gate.pass(() -> WorkGate.carry(this::write));
        gate.close();
        assertThatThrownBy(this::write).hasMessageContaining("was reset");
        gate.open(7);

        assertThatThrownBy(task::run).hasMessageContaining("was reset");
        assertThatThrownBy(request::get).hasMessageContaining("was reset");

        gate.pass(this::write);
        assertThat(written).containsExactly(7L);
    }

    @Test
    void aKeyThatAResetHasOvertakenIsProcessedAgainAfterIt() throws Exception {
        gate.arm();
        var begun = new CountDownLatch(1);
        var closed = new CountDownLatch(1);
        WorkQueue.Processor<String> ignoringConflicts =
                _ -> {
                    begun.countDown();
                    closed.await();
                    try {
                        return write();
                    } catch (ApiException conflict) {
                        return true;
                    }
                };
        try (WorkQueue<String> queue =
                ScopedValue.where(WorkGate.OF_CONTROLLERS, gate)
                        .call(() ->
                                new WorkQueue<>(
                                        QueueThreads.virtual("test"),
                                        1,
                                        ExponentialBackoff.upTo(Duration.ofSeconds(1)),
                                        ignoringConflicts))) {
            queue.add("a");
            begun.await();
            assertThat(gate.isIdle()).isFalse();

            gate.close();
            closed.countDown();
            gate.open(7);

            eventually(() -> !written.isEmpty() && gate.isIdle());
            assertThat(written).containsExactly(7L);
        }
    }

    private boolean write() {
        return gate.write(() -> written.add(WorkGate.currentEpoch().orElseThrow().firstRevision()));
    }
}
