package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.StallDetector.ApplyProgress;
import io.leme.store.ratis.StallDetector.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StallDetectorTest {
    @TempDir Path directory;

    private long index;
    private Duration processorTime = Duration.ZERO;
    private boolean hasWork = true;
    private final StallDetector apply =
            new StallDetector(
                    List.of(
                            new Part(
                                    "apply",
                                    () -> hasWork,
                                    new ApplyProgress(
                                            () -> index, () -> processorTime.toNanos()))));

    @Test
    void workThatHasJustComeIsNoStall() {
        hasWork = false;
        assertThat(apply.look()).isEmpty();
        assertThat(apply.look()).isEmpty();
        hasWork = true;
        assertThat(apply.look()).isEmpty();
        assertThat(apply.look()).contains("apply");
        index++;
        assertThat(apply.look()).isEmpty();
    }

    @Test
    void aLongEntryIsNoStallButAnEndlessOneIs() {
        for (int minute = 0; minute <= 10; minute++) {
            assertThat(apply.look()).isEmpty();
            processorTime = processorTime.plusMinutes(1);
        }
        assertThat(apply.look()).contains("apply");
    }

    @Test
    @Tag("server")
    void aMemberStallsWhileItsLockItsStateOrItsDiskIsBlocked() {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node node = cluster.leader();
            get(node.submit("first"));
            synchronized (node.division()) {
                awaitStall(node, "the lock of Raft");
            }
            synchronized (node.state()) {
                var _ = node.submit("second");
                awaitStall(node, "the apply thread");
            }
            CompletableFuture<Void> mended = new CompletableFuture<>();
            node.log().onSync(_ -> mended.join());
            try {
                var _ = node.submit("third");
                awaitStall(node, "the writing of the log");
            } finally {
                mended.complete(null);
            }
            eventually("nothing hangs", () -> node.log().stall().isEmpty());
        }
    }

    private static void awaitStall(Cluster.Node node, String part) {
        eventually(part + " hangs", () -> node.log().stall().equals(Optional.of(part)));
    }
}
