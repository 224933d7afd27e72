package io.leme.store.ratis.replication;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.fixture.FirstReply;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("server")
class RaftCallFilterTest {
    private static final long CALLER = 9;
    private static final long LATE_TERM = 1000;

    private final Logger logger = (Logger) LoggerFactory.getLogger(RaftCallFilter.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    @TempDir Path directory;
    private Cluster cluster;
    private ManagedChannel channel;

    @BeforeEach
    void start() {
        log.start();
        logger.addAppender(log);
        cluster = Cluster.start(directory, 1);
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", cluster.port(1)).usePlaintext().build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        cluster.close();
        logger.detachAppender(log);
    }

    @Test
    void callsForAnotherMemberOrClusterAreRefusedAndTheFirstOfALeaderIsLogged() {
        long own = cluster.settings(1).cluster();

        assertThatThrownBy(() -> requestVote(addressedTo(3, own)))
                .hasMessage("PERMISSION_DENIED: this is member 1 of cluster c1057e4");
        assertThatThrownBy(() -> get(heartbeat(addressedTo(2, own))))
                .hasRootCauseMessage("PERMISSION_DENIED: this is member 1 of cluster c1057e4");
        assertThatThrownBy(() -> get(heartbeat(addressedTo(1, own + 1))))
                .hasRootCauseMessage("PERMISSION_DENIED: this is member 1 of cluster c1057e4");

        assertThat(cluster.node(1).division().getInfo().getCurrentTerm()).isLessThan(LATE_TERM);
        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.startsWith("ignored streaming request; ID mismatch"))
                .singleElement()
                .asString()
                .contains("member 9 calls member 2 of cluster c1057e4");
    }

    private static RaftRpcRequestProto addressedTo(long member, long ofCluster) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(PeerIds.peer(CALLER).toByteString())
                .setReplyId(PeerIds.peer(member).toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(PeerIds.group(ofCluster)))
                .build();
    }

    private void requestVote(RaftRpcRequestProto header) {
        var _ =
                RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                        .requestVote(
                                RequestVoteRequestProto.newBuilder()
                                        .setServerRequest(header)
                                        .setCandidateTerm(LATE_TERM)
                                        .build());
    }

    private CompletableFuture<AppendEntriesReplyProto> heartbeat(RaftRpcRequestProto header) {
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(new FirstReply<>(reply))
                .onNext(
                        AppendEntriesRequestProto.newBuilder()
                                .setServerRequest(header)
                                .setLeaderTerm(LATE_TERM)
                                .build());
        return reply;
    }
}
