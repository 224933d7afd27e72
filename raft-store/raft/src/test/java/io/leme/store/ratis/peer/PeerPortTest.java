package io.leme.store.ratis.peer;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Lineage;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.RatisNode;
import io.leme.store.ratis.append.RatisLog;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettingsFixture;
import io.leme.store.ratis.fixture.FirstReply;
import io.leme.store.ratis.fixture.LinesState;
import io.leme.store.ratis.transport.PeerEventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftClientProtocolServiceGrpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class PeerPortTest {
    @TempDir Path directory;
    private Cluster cluster;
    private ManagedChannel stranger;

    @BeforeEach
    void aStrangerConnectsToThePeerPort() {
        cluster = Cluster.start(directory, 1);
        cluster.leader();
        stranger =
                NettyChannelBuilder.forAddress("127.0.0.1", cluster.port(1)).usePlaintext().build();
    }

    @AfterEach
    void allIsClosed() {
        stranger.shutdownNow();
        cluster.close();
    }

    @Test
    void anAdministrationCallIsRefused() {
        var administration = AdminProtocolServiceGrpc.newBlockingStub(stranger);
        GroupListRequestProto request =
                GroupListRequestProto.newBuilder().setRpcRequest(addressed()).build();

        assertThatThrownBy(() -> administration.groupList(request))
                .isInstanceOf(StatusRuntimeException.class)
                .satisfies(PeerPortTest::isRefused);
    }

    @Test
    void aClientWriteIsRefused() {
        CompletableFuture<RaftClientReplyProto> reply = new CompletableFuture<>();
        StreamObserver<RaftClientRequestProto> calls =
                RaftClientProtocolServiceGrpc.newStub(stranger).unordered(new FirstReply<>(reply));
        calls.onNext(RaftClientRequestProto.newBuilder().setRpcRequest(addressed()).build());

        assertThatThrownBy(() -> get(reply))
                .cause()
                .isInstanceOf(StatusRuntimeException.class)
                .satisfies(PeerPortTest::isRefused);
    }

    @Test
    void aCallOfAnotherClusterIsRefused() throws IOException {
        RatisSettings here = cluster.settings(1);
        RatisSettings foreign =
                new RatisSettingsFixture(
                                here.directory(),
                                9,
                                here.cluster() + 1,
                                List.of(
                                        new RatisSettings.Member(
                                                9,
                                                new RatisSettings.Address(
                                                        "127.0.0.1", cluster.port(1))),
                                        new RatisSettings.Member(
                                                1,
                                                new RatisSettings.Address(
                                                        "127.0.0.1", cluster.port(1)))),
                                new RatisSettings.Address("127.0.0.1", cluster.port(1)),
                                here.timing(),
                                here.tls())
                        .settings();
        try (var loop = new PeerEventLoop(Duration.ZERO);
                var channels =
                        new PeerChannels(foreign, loop, new PeerTraffic(), () -> Lineage.NONE)) {
            assertThatThrownBy(() ->
                            get(
                                    channels.call(
                                            1,
                                            RatisLog.FORWARD,
                                            new byte[] {1},
                                            Duration.ofMinutes(1))))
                    .hasRootCauseMessage("PERMISSION_DENIED: a member of cluster c1057e5");
        }
        assertThat(cluster.node(1).state().lines()).isEmpty();
    }

    @Test
    void aPortThatIsTakenStopsTheStartWithItsName() throws IOException {
        RatisSettings taken = cluster.settings(1);
        RatisSettings second =
                new RatisSettingsFixture(
                                directory.resolve("second"),
                                1,
                                taken.cluster() + 1,
                                taken.members(),
                                new RatisSettings.Address("127.0.0.1", cluster.port(1)),
                                taken.timing(),
                                taken.tls())
                        .settings();
        LinesState state = new LinesState(directory.resolve("lines"));

        assertThatThrownBy(() ->
                        RatisNode.open(
                                second,
                                state,
                                (reason, cause) -> {
                                    throw new AssertionError(reason, cause);
                                },
                                RatisSettings.Retention.DEFAULT,
                                Ticker.SYSTEM,
                                Ticker.SYSTEM))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(
                        "cannot listen for peers on "
                                + new RatisSettings.Address("127.0.0.1", cluster.port(1)));
    }

    @Test
    void anEntryThatIsTooLargeIsRefusedAndTheLeaderStays() {
        Cluster.Node leader = cluster.leader();
        long term = leader.log().leadership().term();
        byte[] tooLarge = new byte[leader.log().entryLog().maxEntryBytes() + 1];

        assertThat(get(leader.log().entryLog().submit(tooLarge)))
                .isInstanceOf(Outcome.NotAppended.class);
        byte[] largest = new byte[leader.log().entryLog().maxEntryBytes()];
        assertThat(get(leader.log().entryLog().submit(largest))).isEqualTo(new Outcome.Committed());

        assertThat(leader.leads()).isTrue();
        assertThat(leader.log().leadership().term()).isEqualTo(term);
    }

    private RaftRpcRequestProto addressed() {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(ByteString.copyFromUtf8("1"))
                .setRequestorId(ByteString.copyFromUtf8("stranger-00000000"))
                .build();
    }

    private static void isRefused(Throwable failure) {
        assertThat(Status.fromThrowable(failure).getCode())
                .isIn(Status.Code.PERMISSION_DENIED, Status.Code.UNIMPLEMENTED);
    }
}
