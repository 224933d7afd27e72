package io.leme.store.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.PeerIds;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.impl.LeaderPreVote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that has missed the leader's messages asks whether the others would vote for it.
@Tag("cluster")
class LeaderPreVoteTest {
    @TempDir Path directory;

    @Test
    void theLeaderRefusesPreVotesAndLeavesTheRestToRatis() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node leader = cluster.leader();
            Cluster.Node follower = cluster.follower();
            int candidate = cluster.others(leader.member()).getLast();

            assertThat(LeaderPreVote.refuse(leader.division(), request(candidate, true)))
                    .hasValueSatisfying(
                            reply -> assertThat(reply.getServerReply().getSuccess()).isFalse());
            assertThat(LeaderPreVote.refuse(leader.division(), request(candidate, false)))
                    .isEmpty();
            assertThat(LeaderPreVote.refuse(leader.division(), request(9, true))).isEmpty();
            assertThat(LeaderPreVote.refuse(follower.division(), request(candidate, true)))
                    .isEmpty();
        }
    }

    private static RequestVoteRequestProto request(int candidate, boolean preVote) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(PeerIds.peer(candidate).toByteString()))
                .setPreVote(preVote)
                .build();
    }
}
