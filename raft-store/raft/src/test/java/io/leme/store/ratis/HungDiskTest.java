package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class HungDiskTest {
    @TempDir Path directory;

    /// Its heartbeats go on.
    @Test
    void anotherMemberLeadsWhenTheLeadersDiskHangs() {
        CompletableFuture<Void> mended = new CompletableFuture<>();
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node old = cluster.leader();
            get(old.submit("before"));
            old.log().onSync(nanos -> mended.join());
            try {
                long index = old.division().getRaftLog().getNextIndex();
                var _ = old.submit("on the way");
                for (int other : cluster.others(old.member())) {
                    var log = cluster.node(other).division().getRaftLog();
                    Cluster.eventually("the others have it", () -> log.getFlushIndex() >= index);
                }
                Cluster.Node next = cluster.leaderAmong(cluster.others(old.member()));
                assertThat(get(next.submit("after"))).isEqualTo(new Outcome.Committed());
                assertThat(next.state().lines()).containsExactly("before", "on the way", "after");
            } finally {
                mended.complete(null);
            }
            Cluster.eventually(
                    "the old leader follows", () -> old.state().lines().contains("after"));
            assertThat(old.halts()).isEmpty();
        }
    }
}
