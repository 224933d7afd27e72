package io.leme.store.archive.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.archive.bucket.FaultyBucket;
import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.archive.format.Timeline;
import io.leme.store.archive.restore.RestorePoint.AtRevision;
import io.leme.store.archive.restore.RestorePoint.AtTime;
import io.leme.store.archive.restore.RestorePoint.End;
import io.leme.store.base.Bytes;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.Ticker;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowChange;
import io.leme.store.command.FollowState;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.MetaChange;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class PointInTimeRestoreTest {
    private final List<String> lines = new ArrayList<>();
    private PieceCipher cipher = PieceCipher.NONE;
    private Ticker ticker = new ManualTicker();
    private Optional<Timeline> chosen = Optional.empty();

    @TempDir private Path scratch;
    @TempDir private Path folder;
    private SampleArchive sample;

    @BeforeEach
    void write() throws IOException {
        sample = new SampleArchive(new FolderBucket(folder), PieceCipher.NONE, scratch, 1);
    }

    @ParameterizedTest
    @CsvSource({"500, 0", "2999, 2", "3000, 3", "5499, 5", "5500, 5", "9800, 9", "15000, 12"})
    void aTimeGivesTheStateAfterTheLastEntryThatIsNotLater(long millis, int entry)
            throws IOException {
        assertThat(restore(new AtTime(millis))).isEqualTo(sample.hashes.get(entry));
    }

    @Test
    void aRevisionMayBeWithinAnEntry() throws IOException {
        assertThat(restore(new AtRevision(13))).isEqualTo(sample.hashes.get(6));

        StateHash within = restore(new AtRevision(12));

        assertThat(within.revision()).isEqualTo(12);
        assertThat(within.compactRevision()).isEqualTo(10);
        assertThat(lines)
                .endsWith(
                        "reading " + sample.base(1),
                        "reached revision 12 at 1970-01-01T00:00:06.000Z");
    }

    @Test
    void aMomentOutsideIsRefusedWithWhatThereIs() {
        String contents = "from revision 1 at 1970-01-01T00:00:00.500Z to 1970-01-01T00:00:15.000Z";

        assertRefused(new AtTime(499), "is before the archive", contents);
        assertRefused(new AtTime(15_001), "the archive ends earlier", contents);
        assertRefused(new AtRevision(26), "is revision 25 at", contents);
    }

    @Test
    void theMomentsAroundAGapCanBeRestored() throws IOException {
        Files.delete(folder.resolve(sample.segment(7)));
        sample.writeHead(3, new Head.Gap(7, 8, 6200, 8500));

        assertThat(restore(new AtTime(6200))).isEqualTo(sample.hashes.get(6));
        assertRefused(new AtTime(6201), "there is a gap from 1970-01-01T00:00:06.200Z to");
        assertRefused(new AtRevision(15), "there is a gap");
        assertThat(restore(new AtTime(8500))).isEqualTo(sample.hashes.get(8));
    }

    @ParameterizedTest
    @EnumSource
    void aBadBaseIsNamedAndAnOlderOneUsed(Damage damage) throws IOException {
        damage.strike(folder.resolve(sample.base(2)), folder.resolve(sample.base(1)));

        assertThat(restore(new End())).isEqualTo(sample.hashes.getLast());
        assertThat(lines.get(1)).startsWith("warning: " + sample.base(2)).contains(damage.words);
    }

    @ParameterizedTest
    @EnumSource
    void aBadSegmentNeverGivesAnEarlierState(Damage damage) throws IOException {
        for (int first : List.of(3, 11)) {
            damage.strike(folder.resolve(sample.segment(first)), folder.resolve(sample.segment(1)));
        }
        boolean removed = damage == Damage.REMOVED;

        assertRefused(
                new AtTime(2500),
                removed ? "entries 3 to 4" : sample.segment(3),
                "is revision 5 at");
        assertRefused(new End(), removed ? "entries 11 to 12" : sample.segment(11));
        assertRefused(new AtTime(14_000), "is revision 21 at");
        assertThat(restore(new AtTime(9000))).isEqualTo(sample.hashes.get(9));
    }

    @Test
    void anOverlappingSegmentStandsInForADamagedOne() throws IOException {
        Files.write(folder.resolve(sample.segment(9)), new byte[100]);
        sample.writeSegment(8, 12, 3);
        Files.delete(folder.resolve(sample.head()));

        assertThat(restore(new End())).isEqualTo(sample.hashes.getLast());
        assertThat(String.join("\n", lines))
                .contains("has no head", sample.segment(9) + " is damaged");
    }

    @Test
    void oneOfSeveralTimelinesHasToBeChosen() throws IOException {
        var other = new SampleArchive(new FolderBucket(folder), PieceCipher.NONE, scratch, 2);

        for (RestorePoint point : List.of(new End(), new AtTime(3000), new AtRevision(7))) {
            assertRefused(
                    point, "--timeline", sample.timeline.toString(), other.timeline.toString());
        }
        chosen = Optional.of(other.timeline);
        assertThat(restore(new AtTime(3000))).isEqualTo(other.hashes.get(3));
    }

    @Test
    void aTimelineThatHasEndedBesideAnotherIsMeantByATimeButNotByALaterRevision()
            throws IOException {
        var other = new SampleArchive(new FolderBucket(folder), PieceCipher.NONE, scratch, 2);
        other.append(17_000, StateUnderTest.put("later", "v"));
        other.pieces.writeHead(
                new Head(
                        new HeadName(other.timeline, 2),
                        2,
                        other.log.getLast().position(),
                        20_000,
                        other.bases,
                        List.of()));

        assertRefused(new AtTime(16_000), "--timeline", sample.timeline.toString());
        assertThat(restore(new AtRevision(26)).revision()).isEqualTo(26);
        assertThat(lines)
                .anyMatch(line -> line.startsWith("not using timeline " + sample.timeline));
    }

    @Test
    void anEarlierTimelineOfFormerKeysHindersNeitherRestoreNorVerify() throws IOException {
        cipher = ArchiveKeys.read(Files.writeString(scratch.resolve("keys"), "A".repeat(43)));
        var later = new SampleArchive(new FolderBucket(folder), cipher, scratch, 2);
        later.follow(sample);

        for (RestorePoint point : List.of(new End(), new AtTime(13_000), new AtRevision(25))) {
            assertThat(restore(point)).isEqualTo(later.hashes.getLast());
        }
        var reports = SampleArchive.verify(new FolderBucket(folder), cipher, scratch);
        assertThat(reports).allMatch(report -> report.problems().isEmpty());
        assertThat(reports.getFirst().notes()).singleElement().asString().startsWith("not checked");
        cipher = PieceCipher.NONE;
        assertRefused(new End(), later.timeline.toString());
    }

    @Test
    void anEntryFromTheFutureHidesNoLaterOnes() throws IOException {
        for (long time : List.of(1_000_000_000L, 13_000L, 14_000L)) {
            sample.append(time, StateUnderTest.put("at", "" + time));
        }
        sample.append(17_000, StateUnderTest.put("at", "end"));
        assertThat(restore(new AtTime(16_000)).revision()).isEqualTo(28);
        assertRefused(new AtTime(13_500), "has repeated");

        sample.log.removeLast();
        sample.writeHead(2);

        assertRefused(new AtTime(13_500), "from a wrong clock");
    }

    @Test
    void aShortSilenceIsAPauseAndALongOneMayBeAWrongClock() throws IOException {
        sample.append(60_000, StateUnderTest.put("a", "v"));
        sample.append(3_600_000, StateUnderTest.put("b", "v"));

        assertThat(restore(new AtTime(30_000))).isEqualTo(sample.hashes.getLast());
        assertRefused(new AtTime(70_000), "use --at 1970-01-01T00:01:00.000Z");
    }

    @Test
    void aRevisionIsNotTakenFromABaseThatMayBeLater() throws IOException {
        assertThat(restore(new AtRevision(17))).isEqualTo(sample.hashes.get(8));
        assertThat(lines)
                .contains("reading " + sample.base(1))
                .doesNotContain("reading " + sample.base(2));
    }

    @Test
    void aSlowRestoreTellsWhatItIsDoing() throws IOException {
        var nanos = new AtomicLong();
        ticker = () -> nanos.addAndGet(Duration.ofSeconds(3).toNanos());

        restore(new End());

        assertThat(lines).contains("read 0 MiB of " + sample.base(2), "listed 1 segments");
    }

    @Test
    void segmentsAreFetchedAheadAndMayBeLargerThanTheMemoryForThat() throws Exception {
        var bucket = new FaultyBucket();
        List<SegmentName> names =
                LongStream.range(0, 50)
                        .mapToObj(index -> new SegmentName(sample.timeline, index, index, 1))
                        .toList();
        byte[] bytes = new byte[200_000];
        new Random(1).nextBytes(bytes);
        names.forEach(name -> bucket.objects.put(name.toString(), bytes));
        var requests = new CountDownLatch(SegmentPrefetch.MAX_REQUESTS);
        bucket.inject((_, _) -> requests.countDown());

        try (var prefetch = new SegmentPrefetch(bucket, names, 32 << 20)) {
            prefetch.next();
            requests.await();
        }
        try (var prefetch = new SegmentPrefetch(bucket, names, 150_000)) {
            for (SegmentName name : names) {
                assertThat(prefetch.next().open(name.toString()).readAllBytes()).isEqualTo(bytes);
            }
        }
    }

    @Test
    void aFollowerIsRestoredToEachRevisionOfOneCommand() throws IOException {
        becomeFollower();
        sample.append(16_000, events(true, event(26, 0), event(27, 0), event(27, 1)));
        StateHash expected = restore(new RestorePoint.End());
        sample.log.removeLast();
        sample.append(16_000, events(true, event(26, 0), event(27, 0), event(27, 1), event(28, 0)));

        assertThat(restore(new AtRevision(27))).isEqualTo(expected);
        assertThat(restore(new AtRevision(28)).revision()).isEqualTo(28);
    }

    @Test
    void aPartOfARevisionIsNeverRestored() throws IOException {
        becomeFollower();
        StateHash before = restore(new RestorePoint.End());
        sample.append(16_000, events(false, event(26, 0)));
        sample.append(17_000, events(false, event(26, 1)));
        assertThat(restore(new RestorePoint.End())).isEqualTo(before);
        assertRefused(new AtRevision(26), "the archive ends earlier");

        sample.append(18_000, events(true, event(26, 2)));
        assertThat(restore(new AtTime(17_500))).isEqualTo(before);
        assertThat(restore(new AtRevision(26))).isEqualTo(restore(new AtTime(18_000)));
    }

    @Test
    void theRevisionsThatAForcedPromotionSkipsAreRefused() throws IOException {
        FollowState follower = becomeFollower();
        sample.append(16_000, new FollowChange.Transition(follower, follower.forced(1000, "")));
        sample.append(17_000, StateUnderTest.put("own", "write"));

        assertRefused(new AtRevision(26), "a forced promotion", "revision 1000");
        assertThat(restore(new AtRevision(1000)).revision()).isEqualTo(1000);
        assertThat(restore(new AtRevision(1001)).revision()).isEqualTo(1001);
    }

    @Test
    void aTimeAtWhichAFollowerWasBehindIsRefused() throws IOException {
        becomeFollower();
        sample.append(16_000, events(true, event(26, 0)));
        sample.append(
                18_000, new FollowChange.Copy(0, new FollowChange.Leases(List.of(), List.of())));
        assertThat(restore(new AtTime(17_000)).revision()).isEqualTo(26);
        assertThat(lines).anyMatch(line -> line.contains("may have had revisions after 26"));

        sample.append(19_000, events(true, event(27, 0)), CommandAuthor.late(2000));

        assertRefused(new AtTime(17_000), "behind its source", "--at-revision");
        assertThat(restore(new AtTime(16_999)).revision()).isEqualTo(26);
        assertThat(restore(new AtTime(19_000)).revision()).isEqualTo(27);
        assertThat(lines).endsWith("reached revision 27");
    }

    @Test
    void theEndOfATimelineThatTheClusterHasLeftIsRestoredOnlyByName() throws IOException {
        var bucket = new FolderBucket(folder);
        bucket.put(Catalog.leftMark(sample.timeline, SampleArchive.ENTRIES), _ -> {});
        assertThat(restore(new RestorePoint.End())).isEqualTo(sample.hashes.getLast());

        bucket.put(Catalog.leftMark(sample.timeline, SampleArchive.ENTRIES + 1), _ -> {});

        assertRefused(new RestorePoint.End(), "has gone on", "--timeline");
        assertThat(restore(new AtTime(3000))).isEqualTo(sample.hashes.get(3));
        chosen = Optional.of(sample.timeline);
        assertThat(restore(new RestorePoint.End())).isEqualTo(sample.hashes.getLast());
    }

    private FollowState becomeFollower() throws IOException {
        FollowState follower = FollowState.NONE.demoted(25);
        sample.append(15_100, new MetaChange.RaiseFormat(StateFormat.FOLLOWING, List.of()));
        sample.append(15_200, new SwitchAlarm(Fence.initial(0).next().alarm(), true));
        sample.append(15_300, new FollowChange.Transition(FollowState.NONE, follower));
        return follower;
    }

    private static FollowChange events(boolean complete, KeyVersion... versions) {
        return new FollowChange.Copy(0, new FollowChange.Events(List.of(versions), complete));
    }

    private static KeyVersion event(long revision, long sub) {
        Bytes key = Bytes.utf8(revision + "." + sub);
        return new KeyVersion(
                new VersionedKeyValue(key, key, revision, revision, 1, 0), sub, false);
    }

    private void assertRefused(RestorePoint point, String... words) {
        assertThatThrownBy(() -> restore(point))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(words);
    }

    private StateHash restore(RestorePoint point) throws IOException {
        Path root = Files.createTempDirectory(scratch, "restored");
        Path files = Files.createDirectory(new StateDirectory(root).current());
        try (var archive = new ArchiveReader(new FolderBucket(folder), cipher, chosen)) {
            new PointInTimeRestore(
                            archive,
                            point,
                            HeapBackend::open,
                            new RestoreLog(ZoneOffset.UTC, this::note, ticker))
                    .fill(files);
        } catch (IOException refused) {
            assertThat(files).isEmptyDirectory();
            throw refused;
        }
        try (var state = new Applier(root, HeapBackend::open, ApplyObserver.NONE)) {
            return state.stateHash();
        }
    }

    private void note(String line) {
        // Progress shows only on a slow machine.
        if (!line.startsWith("replayed")) {
            lines.add(line);
        }
    }
}
