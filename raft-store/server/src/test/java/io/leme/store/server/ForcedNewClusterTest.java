package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.common.file.DurableFiles;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.ratis.config.PeerIds;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ForcedNewClusterTest {
    private static final String FORCE = "--force-new-cluster";

    @TempDir Path directory;

    @Test
    void aSurvivorKeepsItsIdsAndTheWritesOfItsLogAndGrowsAgain() throws Exception {
        try (var a = new InProcessMember(directory, "a");
                var b = new InProcessMember(directory, "b");
                var c = new InProcessMember(directory, "c")) {
            // The third founder never starts.
            String founders =
                    "--initial-cluster=a=%s,b=%s,z=http://127.0.0.1:1"
                            .formatted(a.peerUrl, b.peerUrl);
            a.start(founders);
            b.start(founders).awaitReady();
            b.put("before");
            RangeResponse before = a.all();
            long formerMember = b.all().getHeader().getMemberId();
            a.stop();
            b.stop();
            // As after a crash before the first flush, all writes are only in the log.
            DurableFiles.deleteTree(a.directory.resolve("state"));

            a.start(founders, FORCE).awaitReady();
            hasDataAndIdsOf(before, a.all());
            assertThat(a.members()).extracting(Member::getName).containsExactly("a");
            refusesVotesOf(formerMember, a);
            // As a member that the old cluster has added since.
            refusesVotesOf(formerMember + 1, a);

            var _ =
                    a.cluster()
                            .memberAdd(
                                    MemberAddRequest.newBuilder().addPeerURLs(c.peerUrl).build());
            a.stop();
            a.start(founders, FORCE).awaitReady();
            assertThat(a.members()).as("the flag was left on").hasSize(2);
            c.start(
                            "--initial-cluster=a=%s,c=%s".formatted(a.peerUrl, c.peerUrl),
                            "--initial-cluster-state=existing")
                    .awaitReady();
            assertThat(c.all().getKvsList()).isEqualTo(before.getKvsList());
        }
    }

    @Test
    void anInterruptedChangeIsFinishedWithoutTheFlag() throws Exception {
        try (var a = new InProcessMember(directory, "a")) {
            // It has neither a quorum nor any entry.
            String founders = "--initial-cluster=a=%s,z=http://127.0.0.1:1".formatted(a.peerUrl);
            a.start(founders);
            assertThatExceptionOfType(InvalidSettingsException.class)
                    .isThrownBy(() -> ForcedNewCluster.run(a.settings(founders, FORCE)))
                    .withMessageContaining("in use");
            a.stop();
            Path obstacle = Files.createDirectory(a.directory.resolve("raft/former-members.tmp"));
            assertThatExceptionOfType(InvalidSettingsException.class)
                    .isThrownBy(() -> a.start(founders, FORCE))
                    .withMessageContaining("former-members.tmp");
            Files.delete(obstacle);

            a.start(founders).awaitReady();

            assertThat(a.members()).hasSize(1);
            assertThat(a.directory).isDirectoryNotContaining("glob:**/force-new-cluster*");
        }
    }

    @Test
    void theFlagOfAFirstStartCountsAsLeftOnUntilAStartWithoutIt() throws IOException {
        try (var a = new InProcessMember(directory, "a")) {
            ForcedNewCluster.run(a.settings(FORCE));
            assertThat(a.directory.resolve("force-new-cluster.done")).exists();

            ForcedNewCluster.run(a.settings());
            assertThat(a.directory.resolve("force-new-cluster.done")).doesNotExist();
        }
    }

    private static void hasDataAndIdsOf(RangeResponse before, RangeResponse after) {
        assertThat(after.getKvsList()).hasSize(1).isEqualTo(before.getKvsList());
        assertThat(after.getHeader().getRaftTerm()).isGreaterThan(before.getHeader().getRaftTerm());
        assertThat(after.getHeader().getRevision()).isGreaterThan(before.getHeader().getRevision());
        assertThat(after.getHeader().toBuilder().clearRaftTerm().clearRevision().build())
                .isEqualTo(before.getHeader().toBuilder().clearRaftTerm().clearRevision().build());
    }

    private static void refusesVotesOf(long former, InProcessMember member) {
        ManagedChannel peer =
                NettyChannelBuilder.forAddress("127.0.0.1", member.peerPort).usePlaintext().build();
        ResponseHeader ids = member.all().getHeader();
        var request =
                RequestVoteRequestProto.newBuilder()
                        .setCandidateTerm(1_000)
                        .setServerRequest(
                                RaftRpcRequestProto.newBuilder()
                                        .setReplyId(PeerIds.peer(ids.getMemberId()).toByteString())
                                        .setRaftGroupId(
                                                ProtoUtils.toRaftGroupIdProtoBuilder(
                                                        PeerIds.group(ids.getClusterId())))
                                        .setRequestorId(
                                                ByteString.copyFromUtf8(Long.toHexString(former))))
                        .build();
        try {
            assertThatExceptionOfType(StatusRuntimeException.class)
                    .isThrownBy(() ->
                            RaftServerProtocolServiceGrpc.newBlockingStub(peer)
                                    .requestVote(request))
                    .withMessageContaining("permanently removed");
        } finally {
            peer.shutdownNow();
        }
    }
}
