package io.leme.store.consensus.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.consensus.ratis.config.PeerIds;
import io.leme.store.consensus.ratis.config.RatisSettings;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.Member;
import io.leme.store.consensus.ratis.config.RatisSettings.Timing;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Times the tasks of Ratis as the thread does that writes the log.
class DirectorySyncTest {
    private static final long ID = 0xd15c;
    private static final String WORKER =
            "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker$";

    private final List<String> halts = new ArrayList<>();
    private Path segments;
    private SegmentedRaftLogMetrics timers;

    @BeforeEach
    void member(@TempDir Path directory) {
        var address = new Address("127.0.0.1", 0);
        var settings =
                new RatisSettings(
                        directory,
                        ID,
                        ID,
                        List.of(new Member(ID, address)),
                        address,
                        Timing.DEFAULT,
                        Optional.empty());
        var member = RaftGroupMemberId.valueOf(PeerIds.peer(ID), PeerIds.group(ID));
        var supervisor = new Supervisor("test", (reason, cause) -> halts.add(reason));
        RatisMetrics.ofThisProcess()
                .syncDirectory(member.toString(), new DirectorySync(settings, supervisor));
        segments = settings.segments();
        timers = new SegmentedRaftLogMetrics(member);
    }

    @Test
    void aTruncationIsMarkedWhileItRuns() throws Exception {
        Files.createDirectories(segments);

        try (var _ = timers.startTaskExecutionTimer(Class.forName(WORKER + "TruncateLog"))) {
            assertThat(segments.resolve("truncating")).exists();
        }

        assertThat(segments).isEmptyDirectory();
    }

    @Test
    void aSyncThatFailsStopsTheMember() throws Exception {
        var task = timers.startTaskExecutionTimer(Class.forName(WORKER + "StartLogSegment"));

        assertThatThrownBy(task::close).isInstanceOf(UncheckedIOException.class);

        assertThat(halts).containsExactly("changing the segments of the log");
    }
}
