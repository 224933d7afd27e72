package io.leme.store.ratis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;

/// Checks the names by which patches find Ratis' timers and files. With another name nothing would
/// fail: a directory would go unsynced, or a damaged log uninspected.
///
/// Test: `RatisNamesTest`.
final class RatisNames {
    private static final List<String> SEGMENTS = List.of("log_inprogress_1", "log_1-2");
    private static final String SEGMENT_HEADER = "RaftLog1";
    private static final String CONFIGURATION = "raft-meta.conf";

    private RatisNames() {}

    /// @throws IllegalStateException when this version of Ratis has other names
    static void check() {
        check(RatisMetrics.USED_TIMERS);
    }

    static void check(Set<String> timers) {
        List<String> missing = new ArrayList<>(timers);
        missing.removeAll(timersOfALog());
        SEGMENTS.stream().filter(name -> !RatisInternals.isSegment(name)).forEach(missing::add);
        if (!SEGMENT_HEADER.equals(segmentHeader())) {
            missing.add(SEGMENT_HEADER);
        }
        if (!CONFIGURATION.equals(RatisInternals.configurationFile())) {
            missing.add(CONFIGURATION);
        }
        RatisInternals.requireNone(missing);
    }

    private static String segmentHeader() {
        return US_ASCII.decode(SegmentedRaftLogFormat.getHeaderBytebuffer()).toString();
    }

    /// Has Ratis time each kind of task once, for a member that does not exist.
    private static Set<String> timersOfALog() {
        var member =
                RaftGroupMemberId.valueOf(RaftPeerId.valueOf("probe"), RaftGroupId.emptyGroupId());
        return RatisMetrics.ofThisProcess()
                .timersAskedFor(
                        member.toString(),
                        () -> {
                            var metrics = new SegmentedRaftLogMetrics(member);
                            RatisInternals.logTasks()
                                    .forEach(task -> metrics.startTaskExecutionTimer(task).close());
                            metrics.unregister();
                        });
    }
}
