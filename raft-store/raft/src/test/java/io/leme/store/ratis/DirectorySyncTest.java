package io.leme.store.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.config.RatisSettings.Timing;
import io.leme.store.ratis.config.RatisSettingsFixture;
import io.leme.store.ratis.log.AppliedMarker;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the steps around the tasks of Ratis, as the thread that writes the log does.
class DirectorySyncTest {
    private static final long ID = 0xd15c;
    private static final String WORKER =
            "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker$";

    private final List<String> halts = new ArrayList<>();
    private Path segments;
    private DirectorySync sync;

    @BeforeEach
    void member(@TempDir Path directory) {
        var address = new Address("127.0.0.1", 0);
        var settings =
                new RatisSettingsFixture(
                                directory,
                                ID,
                                ID,
                                List.of(new Member(ID, address)),
                                address,
                                new Timing(100, 1000),
                                Optional.empty())
                        .settings();
        var supervisor = new Supervisor("test", (reason, cause) -> halts.add(reason));
        sync =
                new DirectorySync(
                        settings, AppliedMarker.open(settings.directory()), supervisor, () -> {});
        segments = settings.segments();
    }

    @Test
    void aTruncationIsMarkedWhileItRuns() throws Exception {
        Files.createDirectories(segments);
        Files.createFile(segments.resolve("log_0-4"));
        sync.truncationQueued(5);

        try (var _ = sync.begin(Class.forName(WORKER + "TruncateLog"))) {
            assertThat(segments.resolve("truncating")).exists();
        }

        assertThat(segments.resolve("truncating")).doesNotExist();
        assertThat(halts).isEmpty();
    }

    /// A segment was not renamed, or not deleted.
    @ParameterizedTest
    @ValueSource(strings = {"log_inprogress_0", "log_0-5", "log_5-9", "log_inprogress_7"})
    void aTruncationThatFailsStaysMarkedAndStopsTheMember(String left) throws Exception {
        Files.createDirectories(segments);
        Files.createFile(segments.resolve(left));
        sync.truncationQueued(5);
        var task = sync.begin(Class.forName(WORKER + "TruncateLog"));

        assertThatThrownBy(task::close).hasMessageContaining(left);

        assertThat(segments.resolve("truncating")).exists();
        assertThat(halts).containsExactly("truncating the log");
    }

    @Test
    void aSyncThatFailsStopsTheMember() throws Exception {
        var task = sync.begin(Class.forName(WORKER + "StartLogSegment"));

        assertThatThrownBy(task::close).isInstanceOf(UncheckedIOException.class);

        assertThat(halts).containsExactly("changing the segments of the log");
    }
}
