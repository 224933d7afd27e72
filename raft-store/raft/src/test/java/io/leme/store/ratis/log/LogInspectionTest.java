package io.leme.store.ratis.log;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.DamagedDataException;
import io.leme.store.base.Sectors;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.Cluster;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Damages the log that a member left behind. It holds entry 0 (the configuration) and the lines
/// "first", [#SECOND] and "third" as entries 1 to 3.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("server")
class LogInspectionTest {
    private static final long TERM = 1;
    private static final int SECTOR = 512;

    /// Covers a sector of the disk at least.
    private static final String SECOND = "second".repeat(200);

    private Path whereItStopped;
    private byte[] whole;
    private Path directory;
    private Path segment;

    @BeforeAll
    void aMemberWithThreeLinesStops(@TempDir Path made) throws IOException {
        whereItStopped = made;
        try (Cluster cluster = Cluster.start(made, 1)) {
            for (String line : List.of("first", SECOND, "third")) {
                get(cluster.leader().submit(line));
            }
            segment = openSegment(cluster.settings(1).segments());
        }
        int end = (int) SegmentScan.of(segment, 0, -1).intactBytes();
        whole = Arrays.copyOf(Files.readAllBytes(segment), end);
    }

    @BeforeEach
    void everyTestHasACopy(@TempDir Path own) throws IOException {
        directory = own.resolve("copy");
        Cluster.copy(whereItStopped, directory);
        segment = openSegment(directory);
    }

    @Test
    void aLogThatEndsBeforeTheStateIsDeleted() throws IOException {
        inspect(segment.getParent(), new LogPosition(TERM, 4));

        assertThat(segment).doesNotExist();
    }

    /// Its last entries were never committed, and the state came from another member.
    @Test
    void aLogWhoseEntryIsNotTheOneInTheStateIsDeleted() throws IOException {
        inspect(segment.getParent(), new LogPosition(TERM, 2));
        assertThat(segment).exists();

        inspect(segment.getParent(), new LogPosition(TERM + 1, 2));
        assertThat(segment).doesNotExist();
    }

    @Test
    void aWholeLogIsLeftAsItIs() throws IOException {
        inspect(segment.getParent(), LogPosition.NONE);

        assertThat(Files.readAllBytes(segment)).startsWith(whole);
    }

    @Test
    void aTornLastEntryIsCutOffWhereverItIsTorn() throws IOException {
        int last = startOfLastRecord();
        int end = whole.length;
        // A checksum may end with zeros, and a tear there loses nothing.
        while (whole[end - 1] == 0) {
            end--;
        }
        for (int tear = last + 1; tear < end; tear++) {
            byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, tear), whole.length + 4096);
            Files.write(segment, torn);

            inspect(segment.getParent(), new LogPosition(1, 2));

            assertThat(Files.readAllBytes(segment))
                    .as("torn at byte %d", tear)
                    .isEqualTo(Arrays.copyOf(whole, last));
        }
    }

    @Test
    void aMemberStartsAfterATearAndHasTheRest() throws IOException {
        // The marker of a torn write does not name its entry.
        AppliedMarker.delete(directory.resolve("member1/raft"));
        overwrite(whole.length - 6, new byte[6]);

        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();
            assertThat(get(only.submit("fourth"))).isEqualTo(new Outcome.Committed());
            assertThat(only.state().lines()).containsExactly("first", SECOND, "fourth");
        }
    }

    @Test
    void noFlippedBitAndNoCutOfSyncedEntriesPassesForATornWrite() throws IOException {
        var marker = AppliedMarker.open(directory.resolve("member1/raft"));
        var inspection = new LogInspection(segment.getParent(), LogPosition.NONE, marker);
        for (int at = 0; at < whole.length; at += at < 16 ? 1 : 7) {
            byte[] flipped = Arrays.copyOf(whole, whole.length + 4096);
            flipped[at] ^= (byte) (1 << (at % 8));
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, at))) {
                Files.write(segment, damaged);

                assertThatThrownBy(inspection::run, "byte %d", at)
                        .hasCauseInstanceOf(DamagedDataException.class);
                assertThat(Files.readAllBytes(segment)).isEqualTo(damaged);
            }
        }
    }

    @Test
    void aFlippedBitInTheLastEntryIsRefusedWithoutTheMarker() throws IOException {
        overwrite(indexOf("third"), new byte[] {'T'});
        // A checksum may end with a zero, as a torn write does.
        overwrite(whole.length - 1, new byte[] {1});

        assertThatThrownBy(() -> inspect(segment.getParent(), LogPosition.NONE))
                .hasMessageContaining("after entry 2, and not by a torn write");
    }

    @Test
    void aMissingEntryThatWasSyncedAndNeverAppliedIsRefusedUnlessItWasTruncated()
            throws IOException {
        var marker = AppliedMarker.open(directory.resolve("member1/raft"));
        marker.synced(4);
        var inspection = new LogInspection(segment.getParent(), new LogPosition(TERM, 3), marker);

        assertThatThrownBy(inspection::run)
                .hasMessageContaining("lacks entry 4, which was on disk");
        marker.forgetSynced();
        inspection.run();
    }

    @Test
    void aLogThatIsOlderThanTheStateIsRefusedUnlessItHasExpectedThatState() throws IOException {
        var marker = AppliedMarker.open(directory.resolve("member1/raft"));
        var inspection = new LogInspection(segment.getParent(), new LogPosition(TERM, 9), marker);

        assertThatThrownBy(inspection::run).hasMessageContaining("is an older copy");
        marker.forgetSynced();
        inspection.run();

        assertThat(segment).doesNotExist();
    }

    @Test
    void aTearBelowWhatWasOnDiskIsRefused() throws IOException {
        overwrite(whole.length - 6, new byte[6]);

        assertThatThrownBy(() -> inspect(segment.getParent(), new LogPosition(1, 3)))
                .isInstanceOf(UnusableLogException.class)
                .hasMessageContaining("after entry 2, though entry 3 was on disk");
    }

    /// The eviction stands for a page that a failed sync has left only in the cache.
    @Test
    void anEntryThatIsNotKnownToBeSyncedIsReadFromTheDevice() throws IOException {
        int last = startOfLastRecord();
        Files.write(segment, whole);
        byte[] onDevice = whole.clone();
        Arrays.fill(onDevice, last + 4, whole.length, (byte) 0);
        var marker = AppliedMarker.inMemory();
        marker.synced(2);

        new LogInspection(
                        segment.getParent(),
                        LogPosition.NONE,
                        marker,
                        file ->
                                assertThatCode(() -> Files.write(file, onDevice))
                                        .doesNotThrowAnyException())
                .run();

        assertThat(segment).hasSize(last);
    }

    @Test
    void aDamagedEntryBeforeOthersIsRefused() throws IOException {
        int second = indexOf("second");
        overwrite(second, new byte[] {'S'});

        assertThatThrownBy(() -> inspect(segment.getParent(), LogPosition.NONE))
                .isInstanceOf(UnusableLogException.class)
                .hasMessageContaining("after entry 1, and not by a torn write");
        assertThatThrownBy(() -> Cluster.start(directory, 1))
                .hasCauseInstanceOf(UnusableLogException.class);
    }

    /// The third was on its way to the disk with it, and nobody was told of either.
    @Test
    void aTornEntryIsCutOffWithThoseBehindIt() throws IOException {
        int inside = (indexOf("second") / SECTOR + 1) * SECTOR;
        overwrite(inside, new byte[SECTOR]);

        assertThatThrownBy(() -> inspect(segment.getParent(), new LogPosition(1, 2)))
                .isInstanceOf(UnusableLogException.class)
                .hasMessageContaining("after entry 1, though entry 2 was on disk");
        inspect(segment.getParent(), new LogPosition(1, 1));

        byte[] left = Files.readAllBytes(segment);
        assertThat(left)
                .hasSizeLessThan(indexOf("second"))
                .isEqualTo(Arrays.copyOf(whole, left.length));
    }

    @Test
    void aDamagedClosedSegmentIsRefused() throws IOException {
        Files.write(segment, whole);
        Path closed = Files.move(segment, segment.resolveSibling("log_0-3"));
        inspect(segment.getParent(), LogPosition.NONE);
        segment = closed;
        overwrite(whole.length - 6, new byte[6]);

        assertThatThrownBy(() -> inspect(segment.getParent(), LogPosition.NONE))
                .isInstanceOf(UnusableLogException.class)
                .hasMessageContaining("intact up to entry 2 of 3");
    }

    /// Each read of a directory fails, as that of a bad sector does.
    @Test
    @EnabledOnOs(OS.LINUX)
    void anUnreadableSegmentIsDamageAtTheStartAndForTheScrubber() throws IOException {
        Files.delete(segment);
        Files.createFile(Files.createDirectory(segment).resolve("gives it a size"));
        var verification = new LogVerification(segment.getParent(), () -> 0, () -> 3);

        assertThatThrownBy(() -> inspect(segment.getParent(), LogPosition.NONE))
                .hasMessageContaining("not by a torn write")
                .hasCauseInstanceOf(DamagedDataException.class);
        assertThatThrownBy(() -> verification.run(_ -> Duration.ZERO))
                .hasMessageContaining("has an unreadable sector")
                .hasCauseInstanceOf(DamagedDataException.class);
    }

    /// A single member repairs its log only if it knows that the state has the last entry.
    @Test
    void theLastEntryIsFoundBehindAnUnreadableSector() throws IOException {
        int padding = 3 * 4096;
        byte[] file = ByteBuffer.allocate(padding + whole.length).put(padding, whole).array();

        assertThat(SegmentScan.finalIndex(unreadableAt(4096, file), file.length)).hasValue(3);
        assertThat(SegmentScan.finalIndex(unreadableAt(padding, file), file.length)).isEmpty();
    }

    private static Sectors.Source unreadableAt(int bad, byte[] file) {
        return (target, position) -> {
            int length = target.remaining();
            if (position <= bad && bad < position + length) {
                throw new IOException("Input/output error");
            }
            target.put(file, (int) position, length);
            return length;
        };
    }

    @Test
    void aMissingSegmentIsRefused() throws IOException {
        Files.move(segment, segment.resolveSibling("log_inprogress_9"));

        assertThatThrownBy(() -> inspect(segment.getParent(), new LogPosition(1, 3)))
                .isInstanceOf(UnusableLogException.class)
                .hasMessageContaining("begins with entry 9, but the state ends with entry 3");
    }

    /// Entries from 3 on were being removed from `log_0-3`, `log_4-5` and `log_inprogress_6`.
    @ParameterizedTest(name = "shortened {0}, named {1}, with {2}")
    @CsvSource({
        "true, log_0-3, log_inprogress_6, log_0-2",
        "true, log_0-3, log_4-5, log_0-2",
        "true, log_0-2, log_4-5, log_0-2",
        "false, log_0-2, log_inprogress_6, log_0-3",
        "false, log_0-3, log_inprogress_6, log_0-3"
    })
    void anInterruptedTruncationIsRepaired(
            boolean shortened, String name, String leftOver, String expected) throws IOException {
        Path segments = segment.getParent();
        Files.write(segment, shortened ? Arrays.copyOf(whole, startOfLastRecord()) : whole);
        Files.move(segment, segments.resolve(name));
        Files.write(segments.resolve(leftOver), whole);
        assertThatThrownBy(() -> inspect(segments, LogPosition.NONE))
                .as("without the marker")
                .isInstanceOf(UnusableLogException.class);
        new TruncationMarker(segments).set();

        inspect(segments, LogPosition.NONE);

        assertThat(segments.toFile().list())
                .containsExactlyInAnyOrder(
                        expected,
                        "raft-meta",
                        "raft-meta.conf",
                        "raft-meta.copy",
                        "raft-meta.conf.copy");
    }

    @Test
    void aSegmentThatAPurgeHasLeftIsDeletedIfTheStateCoversTheGap() throws IOException {
        Files.write(segment, whole);
        Path old = Files.move(segment, segment.resolveSibling("log_0-3"));
        Path open = Files.write(old.resolveSibling("log_inprogress_9"), Arrays.copyOf(whole, 8));
        assertThatThrownBy(() -> inspect(old.getParent(), new LogPosition(TERM, 7)))
                .hasMessageContaining("misses the entries 4 to 8");

        inspect(old.getParent(), new LogPosition(TERM, 8));

        assertThat(old).doesNotExist();
        assertThat(open).exists();
    }

    @Test
    void theDirectoryOfAnotherMemberIsRefused() throws IOException {
        Path identity = directory.resolve("member1/raft/identity");
        Files.writeString(identity, Files.readString(identity).replace("member 1", "member 2"));

        assertThatThrownBy(() -> Cluster.start(directory, 1))
                .rootCause()
                .isInstanceOf(UnusableLogException.class)
                .hasMessageContaining(
                        "belongs to member 2 of cluster c1057e4, but this is member 1");
    }

    private static void inspect(Path segments, LogPosition durable) throws IOException {
        new LogInspection(segments, durable, AppliedMarker.inMemory()).run();
    }

    private static Path openSegment(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().contains("inprogress"))
                    .findAny()
                    .orElseThrow();
        }
    }

    private int indexOf(String text) {
        return new String(whole, java.nio.charset.StandardCharsets.ISO_8859_1).indexOf(text);
    }

    /// The last record begins where the log is whole once the last byte is wrong.
    private int startOfLastRecord() throws IOException {
        byte[] torn = Arrays.copyOf(whole, whole.length);
        torn[whole.length - 1]++;
        Files.write(segment, torn);
        return (int) SegmentScan.of(segment, 0, -1).intactBytes();
    }

    private void overwrite(int at, byte[] bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(at);
            file.write(bytes);
        }
    }
}
