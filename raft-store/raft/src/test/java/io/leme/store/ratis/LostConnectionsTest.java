package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader that is about to send an entry when the connection to a follower is lost.
@Tag("cluster")
class LostConnectionsTest {
    private static final int LOSSES = 100;
    private static final int WRITERS = 8;
    private static final int ENTRIES_BETWEEN = 10;

    @TempDir Path directory;

    @Test
    void entriesGoOnWhileConnectionsToFollowersAreLost() throws InterruptedException {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node leader = cluster.leader();
            List<Integer> followers = cluster.others(leader.member());
            AtomicInteger done = new AtomicInteger();
            AtomicBoolean over = new AtomicBoolean();
            List<Thread> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                writers.add(
                        Thread.ofVirtual()
                                .start(() -> {
                                    while (!over.get()) {
                                        get(leader.submit("line"));
                                        done.incrementAndGet();
                                    }
                                }));
            }

            for (int loss = 0; loss < LOSSES; loss++) {
                int before = done.get();
                cluster.relay(leader.member(), followers.get(loss % 2)).reset();
                Cluster.eventually(
                        "entries after loss " + loss, () -> done.get() > before + ENTRIES_BETWEEN);
            }

            over.set(true);
            for (Thread writer : writers) {
                writer.join();
            }
            assertThat(leader.halts()).isEmpty();
        }
    }
}
