package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotNotifierTest {
    /// The leader has committed entry 10, and its log ends with entry 19.
    @ParameterizedTest
    @CsvSource({
        "10, setSnapshotIndex 10",
        "15, setSnapshotIndex 10 setNextIndex 16",
        "30, setSnapshotIndex 10 setNextIndex 20"
    })
    void aSnapshotMatchesNoUncommittedEntry(long snapshot, String expected) {
        Map<String, Long> indexes = Map.of("getLastCommittedIndex", 10L, "getNextIndex", 20L);
        List<String> calls = new ArrayList<>();

        long matched =
                SnapshotNotifier.record(
                        snapshot,
                        fake(
                                FollowerInfo.class,
                                (_, method, to) -> calls.add(method.getName() + " " + to[0])),
                        fake(RaftLog.class, (_, method, _) -> indexes.get(method.getName())));

        assertThat(matched).isEqualTo(10);
        assertThat(String.join(" ", calls)).isEqualTo(expected);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
