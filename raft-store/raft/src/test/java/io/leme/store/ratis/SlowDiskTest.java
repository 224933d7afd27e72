package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A follower that gets entries faster than its disk takes them.
@Tag("cluster")
class SlowDiskTest {
    private static final Duration SYNC = Duration.ofMillis(50);

    /// Far more than it takes to put a message into the queue to the disk.
    private static final TimeDuration PATIENCE = TimeDuration.valueOf(1, TimeUnit.MINUTES);

    /// Several times what the queue holds.
    private static final int MESSAGES = 16;

    private static final int ENTRIES = 1000;

    @TempDir Path directory;

    /// That thread answers next, for which it needs the lock, and nobody else makes room.
    @Test
    void nobodyWaitsForRoomWithTheLockThatTheDisksThreadNeeds() {
        try (Cluster cluster = Cluster.start(directory, 3);
                ScriptedLeader leader = new ScriptedLeader(cluster, 2, 1)) {
            TermIndex last = cluster.isolateWhenCaughtUp(1);
            RatisNode follower = cluster.node(1).log();
            RaftLogBase log = (RaftLogBase) follower.division().getRaftLog();
            AtomicBoolean stuck = new AtomicBoolean();
            follower.onSync(nanos -> {
                LockSupport.parkNanos(SYNC.toNanos());
                if (!stuck.get() && !isFree(log)) {
                    stuck.set(true);
                }
            });

            assertThat(leader.appendInARow(last, ENTRIES, MESSAGES))
                    .allSatisfy(result -> assertThat(get(result)).isEqualTo(AppendResult.SUCCESS));

            assertThat(stuck).isFalse();
        }
    }

    private static boolean isFree(RaftLogBase log) {
        try (AutoCloseableLock lock = log.tryWriteLock(PATIENCE)) {
            return lock != null;
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
