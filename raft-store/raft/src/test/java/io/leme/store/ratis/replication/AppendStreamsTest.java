package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.ratis.transport.Inbox;
import io.leme.store.ratis.transport.Loopback;
import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the leader has in flight. The test passes the follower's replies in by itself.
@Tag("server")
class AppendStreamsTest {
    private final ManualTicker ticker = new ManualTicker();
    @AutoClose private Loopback loopback;
    private AppendStreams streams;

    @BeforeEach
    void connect() throws IOException {
        loopback = new Loopback((_, _, _) -> new Inbox());
        streams =
                new AppendStreams(
                        (_, listener) -> loopback.open(listener), ticker, _ -> {}, () -> {});
    }

    @Test
    void oneMessageIsInFlightUntilTheFollowerHasAnswered() {
        send(1, 10);
        assertThat(streams.takesEntries()).isFalse();
        reply(1, AppendResult.SUCCESS, 11);
        send(2, 11);
        send(3, 12);
        assertThat(streams.takesEntries()).isTrue();
        assertThat(streams.firstInFlight()).hasValue(11);
    }

    @Test
    void ofMessagesThatWereInFlightTogetherOnlyTheFirstRefusalCounts() {
        send(1, 10);
        send(2, 11);
        send(3, 12);
        reply(1, AppendResult.INCONSISTENCY, 5);
        reply(2, AppendResult.INCONSISTENCY, 6);
        assertThat(streams.takeRefusal(4)).hasValue(new AppendStreams.Refusal(10, 5));
        send(4, 5);
        reply(3, AppendResult.INCONSISTENCY, 7);
        assertThat(streams.hasRefusal()).isFalse();
        assertThat(streams.firstInFlight()).hasValue(5);
    }

    @Test
    void streamsAreStalledOnlyWhileNoEntriesAreAnswered() {
        ticker.advance(Duration.ofMinutes(1));
        send(1, 10);
        send(2, 11);
        ticker.advance(Duration.ofSeconds(9));
        reply(1, AppendResult.SUCCESS, 11);
        ticker.advance(Duration.ofSeconds(9));
        assertThat(streams.isStalled()).isFalse();
        ticker.advance(Duration.ofSeconds(2));
        assertThat(streams.isStalled()).isTrue();
    }

    private void send(long callId, long index) {
        streams.send(
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder().setCallId(callId))
                        .addEntries(LogEntryProto.newBuilder().setIndex(index))
                        .build());
    }

    private void reply(long callId, AppendResult result, long nextIndex) {
        streams.onMessage(
                AppendEntriesReplyProto.newBuilder()
                        .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(callId))
                        .setResult(result)
                        .setNextIndex(nextIndex)
                        .build()
                        .toByteArray());
    }
}
