package io.leme.store.ratis.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SegmentEvictionTest {
    @TempDir Path directory;
    private final List<String> evicted = new ArrayList<>();
    private long nanos;

    @Test
    void evictsAllButTheNewestSegmentsOfAQuicklyGrowingLog() throws IOException {
        write(SegmentEviction.KEPT_SEGMENTS + 2, Duration.ofMillis(100));

        assertThat(evicted).containsExactly("log_0-0", "log_1-1");
    }

    @Test
    void leavesASlowlyGrowingLogCached() throws IOException {
        write(SegmentEviction.KEPT_SEGMENTS + 2, SegmentEviction.QUICK.dividedBy(2));

        assertThat(evicted).isEmpty();
    }

    @Test
    void evictionKeepsUnsyncedContentAndIgnoresAPurgedFile() throws IOException {
        Path file = Files.writeString(directory.resolve("log_1-1"), "entry");

        assertThat(PageCache.evict(file)).isEqualTo(OS.LINUX.isCurrentOs());
        assertThat(PageCache.evict(directory.resolve("log_0-0"))).isFalse();

        assertThat(Segment.children(directory)).containsExactly(file);
        assertThat(file).hasContent("entry");
    }

    @Test
    void aLateRunFindsAllNewSegments() throws IOException {
        SegmentEviction eviction = write(1, Duration.ZERO);
        for (int index = 1; index < SegmentEviction.KEPT_SEGMENTS + 2; index++) {
            Files.createFile(directory.resolve("log_" + index + "-" + index));
        }

        eviction.run();

        assertThat(evicted).containsExactly("log_0-0", "log_1-1");
    }

    private SegmentEviction write(int segments, Duration each) throws IOException {
        var eviction =
                new SegmentEviction(
                        directory,
                        () -> nanos,
                        file -> evicted.add(String.valueOf(file.getFileName())));
        for (int index = 0; index < segments; index++) {
            Path open = Files.createFile(directory.resolve("log_inprogress_" + index));
            eviction.run();
            nanos += each.toNanos();
            Files.move(open, directory.resolve("log_" + index + "-" + index));
            eviction.run();
        }
        return eviction;
    }
}
