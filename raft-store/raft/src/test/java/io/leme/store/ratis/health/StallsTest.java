package io.leme.store.ratis.health;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Health.Part;
import io.leme.store.ratis.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StallsTest {
    private long committed;
    private long applied;
    private Duration processorTime = Duration.ZERO;
    private final BooleanSupplier apply =
            new Stalls.OfApply(() -> committed, () -> applied, () -> processorTime.toNanos());

    @Test
    void workThatHasJustComeIsNoStall() {
        assertThat(apply.getAsBoolean()).isFalse();
        assertThat(apply.getAsBoolean()).isFalse();

        committed++;
        assertThat(apply.getAsBoolean()).isFalse();
        assertThat(apply.getAsBoolean()).isTrue();

        committed++;
        applied++;
        assertThat(apply.getAsBoolean()).isFalse();
    }

    @Test
    void aLongEntryIsNoStallButAnEndlessOneIs() {
        committed++;
        for (int minute = 0; minute <= 10; minute++) {
            assertThat(apply.getAsBoolean()).isFalse();
            processorTime = processorTime.plusMinutes(1);
        }
        assertThat(apply.getAsBoolean()).isTrue();
    }

    @Test
    @Tag("server")
    void aMemberStallsWhileItsLockItsStateOrItsDiskIsBlocked(@TempDir Path directory) {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node node = cluster.leader();
            get(node.submit("first"));
            Map<Part, BooleanSupplier> stalls =
                    Stalls.of(
                            node.division(),
                            node.log().leadership()::appliedIndex,
                            List.of(),
                            Thread::startVirtualThread);
            synchronized (node.division()) {
                eventually("Raft stalls", stalls.get(Part.RAFT));
            }
            synchronized (node.state()) {
                var _ = node.submit("second");
                eventually("the apply thread stalls", stalls.get(Part.APPLY));
            }
            CompletableFuture<Void> mended = new CompletableFuture<>();
            node.log().onSync(_ -> mended.join());
            try {
                var _ = node.submit("third");
                eventually("the log stalls", stalls.get(Part.LOG));
            } finally {
                mended.complete(null);
            }
            eventually(
                    "nothing stalls",
                    () -> stalls.values().stream().noneMatch(BooleanSupplier::getAsBoolean));
        }
    }
}
