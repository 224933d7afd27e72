package io.leme.store.consensus.ratis.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class LeaderStreamsTest {
    private final List<Long> broken = new ArrayList<>();
    private final LeaderStreams streams = new LeaderStreams(broken::add);

    @Test
    void onlyTheLastStreamOfATermCounts() {
        var entries = open(2);
        var heartbeats = open(2);
        var _ = open(1);

        entries.onCancel();
        assertThat(broken).isEmpty();
        heartbeats.onCancel();

        assertThat(broken).containsExactly(2L);
    }

    @Test
    void aStreamThatTheLeaderCompletesIsNotBrokenAndNoLongerOpen() {
        open(2).onComplete();
        assertThat(broken).isEmpty();

        open(2).onCancel();

        assertThat(broken).containsExactly(2L);
    }

    private ServerCall.Listener<AppendEntriesRequestProto> open(long term) {
        ServerCall.Listener<AppendEntriesRequestProto> stream =
                streams.interceptCall(
                        new SilentCall(), new Metadata(), (_, _) -> new ServerCall.Listener<>() {});
        stream.onMessage(AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).build());
        return stream;
    }

    private static final class SilentCall
            extends ServerCall<AppendEntriesRequestProto, AppendEntriesReplyProto> {
        @Override
        public MethodDescriptor<AppendEntriesRequestProto, AppendEntriesReplyProto>
                getMethodDescriptor() {
            return RaftServerProtocolServiceGrpc.getAppendEntriesMethod();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(AppendEntriesReplyProto reply) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
