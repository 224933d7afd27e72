package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.Cluster;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class LogWorkerShutdownTest {
    /// The thread is held in a sync, so that the task stays in its queue.
    @Test
    void theThreadThatWritesTheLogGetsATaskWhenTheLogCloses(@TempDir Path directory) {
        var syncing = new CompletableFuture<Void>();
        var released = new CompletableFuture<Void>();
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();
            RaftLog log = only.division().getRaftLog();
            only.log()
                    .onSync(_ -> {
                        syncing.complete(null);
                        released.join();
                    });
            var _ = only.submit("a");
            Cluster.get(syncing);
            assertThat(LogWriteQueue.size(log)).isZero();

            var stopped = CompletableFuture.runAsync(() -> cluster.stop(1));

            try {
                Cluster.eventually("it has a task", () -> LogWriteQueue.size(log) == 1);
            } finally {
                released.complete(null);
            }
            Cluster.get(stopped);
            assertThat(only.halts()).isEmpty();
        }
    }
}
