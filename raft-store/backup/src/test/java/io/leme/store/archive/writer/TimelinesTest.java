package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Timeline;
import io.leme.store.archive.writer.FakeCluster.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Histories that share a URL, a cluster id and log indexes.
final class TimelinesTest {
    @TempDir private Path directory;
    private FakeCluster cluster;
    private Member leader;
    private BaseName first;

    @BeforeEach
    void aLeaderHasWrittenItsFirstBase() throws IOException {
        cluster = new FakeCluster(directory);
        leader = cluster.member().elect().rounds(2);
        first = cluster.head().bases().getFirst();
    }

    @Test
    void aRestoredClusterNeitherContinuesNorDeletesTheOldTimeline() throws IOException {
        FakeCluster restored = cluster.copy();
        restored.timeline = Optional.empty();

        assertThat(leavesTheTimeline(restored).progress.gaps()).isZero();
    }

    @Test
    void anEarlierCopyDoesNotContinueATimelineThatIsAhead() throws IOException {
        FakeCluster copy = cluster.copy();
        cluster.write("a", "b");
        leader.rounds(1);

        assertThat(leavesTheTimeline(copy).progress.gaps()).isOne();
    }

    @Test
    void aCopyWithOtherCommandsAtTheSamePositionsDoesNotContinueIt() throws IOException {
        FakeCluster copy = cluster.copy();
        cluster.write("a", "");
        copy.write("b", "");
        leader.rounds(1);

        assertThat(leavesTheTimeline(copy).progress.gaps()).isOne();
    }

    @Test
    void aCopyThatReachesTheSameTermDoesNotContinueIt() throws IOException {
        FakeCluster copy = cluster.copy();
        cluster.member().elect().rounds(1);

        assertThat(leavesTheTimeline(copy).progress.gaps()).isOne();
    }

    @Test
    void anIdleOriginalLeavesTheTimelineToACopyThatHasTakenItOver() throws IOException {
        FakeCluster copy = cluster.copy();
        copy.member().elect().rounds(1);

        leader.rounds(6);

        assertThat(cluster.timeline).isNotEqualTo(copy.timeline);
        assertThat(cluster.head().bases()).hasSize(1);
        assertThat(leader.progress.gaps()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {".head", ".segment"})
    void aTimelineWhoseEndIsMissingIsLeft(String piece) throws IOException {
        cluster.write("a");
        leader.rounds(2);
        cluster.bucket.objects.keySet().removeIf(name -> name.endsWith(piece));

        assertThat(leavesTheTimeline(cluster).progress.gaps()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {".head", ".segment"})
    void aTimelineWhoseEndIsDamagedIsLeft(String piece) throws IOException {
        cluster.write("a");
        leader.rounds(2);
        cluster.bucket.objects.replaceAll(
                (name, bytes) -> name.endsWith(piece) ? Arrays.copyOf(bytes, 100) : bytes);

        assertThat(leavesTheTimeline(cluster).progress.gaps()).isOne();
    }

    @Test
    void aLeaderWithoutAKeyWritesNothingIntoAnEncryptedArchive() throws IOException {
        var keys = ArchiveKeys.read(Files.writeString(directory.resolve("keys"), "A".repeat(43)));
        cluster.cipher = keys;
        leavesTheTimeline(cluster);
        Map<String, byte[]> before = Map.copyOf(cluster.bucket.objects);
        Optional<Timeline> encrypted = cluster.timeline;
        FakeCluster restored = cluster.copy();
        restored.timeline = Optional.empty();
        cluster.cipher = PieceCipher.NONE;

        assertThat(cluster.member().elect().rounds(3).progress.failures()).isEqualTo(3);
        assertThat(restored.member().elect().rounds(3).progress.failures()).isEqualTo(3);

        assertThat(cluster.bucket.objects).isEqualTo(before);
        cluster.cipher = keys;
        assertThat(cluster.member().elect().rounds(1).progress.gaps()).isZero();
        assertThat(cluster.timeline).isEqualTo(encrypted);
    }

    @Test
    void aFollowerThatLacksTheCurrentTimelineMarksTheOneThatItHas() throws IOException {
        var catalog = new Catalog(cluster.bucket);
        long end = cluster.head().end().index();
        leader.stepDown().rounds(11);
        assertThat(catalog.leftAt(first.timeline())).isNegative();

        leader.beginTimeline(cluster.timeline, new Timeline(first.timeline().id() + 1));
        leader.rounds(11);

        assertThat(catalog.leftAt(first.timeline())).isGreaterThan(end);
    }

    /// Lets a new leader of `other` archive for longer than the retention.
    private Member leavesTheTimeline(FakeCluster other) throws IOException {
        Map<String, byte[]> before = Map.copyOf(cluster.bucket.objects);
        Member next = other.member().elect().rounds(2);
        for (int hour = 0; hour < 6; hour++) {
            other.write("hour " + hour);
            next.after(Duration.ofHours(1));
            next.rounds(1);
        }

        String folder = first.timeline().toString();
        assertThat(cluster.bucket.objects.subMap(folder, folder + "~")).isEqualTo(before);
        BaseName base = other.head().bases().getFirst();
        assertThat(base.timeline()).isNotEqualTo(first.timeline());
        assertThat(other.archivedAfter(base)).isEqualTo(other.logAfter(base));
        return next;
    }
}
