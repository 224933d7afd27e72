package io.leme.store.ratis.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Lineage;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.transport.Loopback;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.rpc.SupportedRpcType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class PeerRpcTest {
    private static final RequestVoteReplyProto REFUSAL =
            RequestVoteReplyProto.newBuilder().setTerm(5).build();

    @TempDir Path directory;

    @Test
    void anOrderToShutDownIsRemovedFromAVote() throws IOException {
        try (var leader = new Loopback((_, _, stream) -> orderingShutdown(stream));
                var loop = new PeerEventLoop(Duration.ZERO);
                var channels =
                        new PeerChannels(
                                settings(leader), loop, new PeerTraffic(), () -> Lineage.NONE)) {
            var rpc = new PeerRpc(SupportedRpcType.GRPC, channels, Duration.ofMinutes(2));
            var to = RaftRpcRequestProto.newBuilder().setReplyId(PeerIds.peer(2).toByteString());

            assertThat(
                            rpc.requestVote(
                                    RequestVoteRequestProto.newBuilder()
                                            .setServerRequest(to)
                                            .build()))
                    .isEqualTo(REFUSAL);
        }
    }

    private static StreamListener orderingShutdown(PeerStream stream) {
        return new SingleRequest(
                stream,
                _ -> {
                    stream.send(
                            OutboundMessage.of(
                                    REFUSAL.toBuilder().setShouldShutdown(true).build()));
                    stream.complete();
                });
    }

    private RatisSettings settings(Loopback leader) {
        return new RatisSettings(
                directory,
                1,
                1,
                List.of(new Member(1, leader.address()), new Member(2, leader.address())),
                new PeerListeners(List.of(leader.address()), false, Set.of()),
                new Timing(100, 1000),
                Optional.empty(),
                false,
                true,
                RatisSettings.USUAL_ENTRY_BYTES);
    }
}
