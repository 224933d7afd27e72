package io.leme.store.ratis.replication;

import static io.leme.store.ratis.replication.AppendSerializerTest.answering;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class AppendRequestsTest {
    @Test
    void aMessageTakesEntriesUpToAMegabyte() throws IOException {
        assertThat(entriesInFirstMessage(Collections.nCopies(5, 300_000))).isEqualTo(3);
    }

    @Test
    void aLargerEntryTravelsAlone() throws IOException {
        assertThat(entriesInFirstMessage(List.of(2_000_000, 1))).isEqualTo(1);
        assertThat(entriesInFirstMessage(List.of(1, 2_000_000))).isEqualTo(1);
    }

    @Test
    void smallEntriesAreLimitedInNumber() throws IOException {
        assertThat(entriesInFirstMessage(Collections.nCopies(2000, 1))).isEqualTo(1024);
    }

    private static int entriesInFirstMessage(List<Integer> sizes) throws IOException {
        RaftLog log =
                played(
                        RaftLog.class,
                        (_, called, arguments) ->
                                called.getName().equals("get")
                                        ? entry(sizes.get(Math.toIntExact((long) arguments[0])))
                                        : (Object) (long) sizes.size());
        LeaderState leader = played(LeaderState.class, (_, _, arguments) -> message(arguments[1]));
        var follower = answering(FollowerInfo.class, Map.of("getNextIndex", () -> 0L));
        var appender =
                answering(
                        LogAppender.class,
                        Map.of(
                                "getFollower", () -> follower,
                                "getPrevious", () -> TermIndex.INITIAL_VALUE,
                                "getRaftLog", () -> log,
                                "getLeaderState", () -> leader));
        return new AppendRequests(appender).entries().orElseThrow().getEntriesCount();
    }

    private static LogEntryProto entry(int bytes) {
        var data =
                StateMachineLogEntryProto.newBuilder()
                        .setLogData(ByteString.copyFrom(new byte[bytes]));
        return LogEntryProto.newBuilder().setStateMachineLogEntry(data).build();
    }

    private static AppendEntriesRequestProto message(Object entries) {
        var message = AppendEntriesRequestProto.newBuilder();
        ((List<?>) entries).forEach(entry -> message.addEntries((LogEntryProto) entry));
        return message.build();
    }

    private static <T> T played(Class<T> type, InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
