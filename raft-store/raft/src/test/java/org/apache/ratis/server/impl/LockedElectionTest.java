package org.apache.ratis.server.impl;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class LockedElectionTest {
    @TempDir Path directory;

    /// The test holds the server's lock and steps down, as the handler of a vote does.
    @Test
    void anElectionBeginsNoTermDuringOrAfterAVoteForAnother() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            RaftServerImpl server = (RaftServerImpl) cluster.leader().division();
            long term = server.getState().getCurrentTerm();
            synchronized (server) {
                var _ = server.changeToFollowerAndPersistMetadata(term, false, "test");
                server.changeToCandidate(false);
                eventually(() -> electionIsBlocked(server));

                assertThat(server.getState().getCurrentTerm()).isEqualTo(term);
                var _ = server.changeToFollowerAndPersistMetadata(term, false, "test");
            }

            cluster.leader();
            assertThat(server.getState().getCurrentTerm()).isEqualTo(term + 1);
        }
    }

    /// While the test holds the lock, the thread of the election cannot end.
    @Test
    void aCandidateFollowsWithoutWaitingForTheThreadOfItsElection() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            RaftServerImpl server = (RaftServerImpl) cluster.leader().division();
            long term = server.getState().getCurrentTerm();

            synchronized (server) {
                var _ = server.changeToFollowerAndPersistMetadata(term, false, "test");
                server.changeToCandidate(false);
                eventually(() -> electionIsBlocked(server));

                assertThat(server.changeToFollowerAndPersistMetadata(term, false, "test")).isDone();
            }
        }
    }

    private static boolean electionIsBlocked(RaftServerImpl server) {
        String name = server.getMemberId() + "-LeaderElection";
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(name))
                .anyMatch(thread -> thread.getState() == Thread.State.BLOCKED);
    }
}
