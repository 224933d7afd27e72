package io.leme.bench.verify.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.fixtures.Programs;
import io.leme.store.config.MemberDirectory;
import io.leme.store.ratis.config.PeerIds;
import io.leme.testbed.cluster.DiskImage;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("cluster")
class VoteDurabilityTest {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final long TERM = 100;

    /// The others are down, so that the member stays in the term of its vote.
    @Test
    void aMemberGivesNoSecondVoteInATermAfterAPowerCut(@TempDir Path directory) throws Exception {
        Programs.require("mkfs.ext4");
        Assumptions.assumeTrue(DiskImage.isAvailable(directory), "disk images need root and loop");
        var leme = ServerProgram.leme(ShortLivedJvm.options());
        var settings =
                new LocalClusterSettings(
                        leme, 3, Network.FAULTY, Duration.ofSeconds(1), 1000, true, false);
        try (var cluster = LocalCluster.start(settings, directory, "m")) {
            List<LocalMember> members = cluster.members();
            LocalMember voter = members.getFirst();
            for (LocalMember other : members.subList(1, members.size())) {
                other.kill();
            }
            assertThat(Polling.until(BOUND, () -> vote(voter, members.get(1)).orElse(false)))
                    .isTrue();

            voter.disk().cutPower();
            voter.kill();
            voter.disk().restorePower();
            voter.start();

            assertThat(Polling.until(BOUND, () -> vote(voter, members.get(2)).isPresent()))
                    .isTrue();
            assertThat(vote(voter, members.get(2))).contains(false);
            assertThat(Polling.until(BOUND, () -> vote(voter, members.get(1)).orElse(false)))
                    .isTrue();
        }
    }

    /// Asks in the name of a candidate whose log is ahead of all.
    ///
    /// @return whether the vote was granted; empty without an answer
    private static Optional<Boolean> vote(LocalMember voter, LocalMember candidate) {
        long clusterId = MemberDirectory.owner(voter.dataDirectory()).orElseThrow().clusterId();
        var request = RequestVoteRequestProto.newBuilder().setCandidateTerm(TERM);
        request.getCandidateLastEntryBuilder().setTerm(TERM - 1).setIndex(Long.MAX_VALUE);
        request.getServerRequestBuilder()
                .setRequestorId(PeerIds.peer(candidate.id()).toByteString())
                .setReplyId(PeerIds.peer(voter.id()).toByteString())
                .getRaftGroupIdBuilder()
                .setId(PeerIds.group(clusterId).toByteString());
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", voter.address().peerUrl().getPort())
                        .usePlaintext()
                        .build();
        try {
            return Optional.of(
                    RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(30, TimeUnit.SECONDS)
                            .requestVote(request.build())
                            .getServerReply()
                            .getSuccess());
        } catch (StatusRuntimeException notYet) {
            return Optional.empty();
        } finally {
            channel.shutdownNow();
        }
    }
}
