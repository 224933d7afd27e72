package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.bucket.FaultyBucket.Call;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadAnnex;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.writer.FakeCluster.Member;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The entries of a timeline, over failures of the bucket and changes of the leader.
final class ContinuityTest {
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
    void aBacklogIsWrittenInOneRoundAndTheHeadFollowsWhenWritesPause() throws IOException {
        cluster.write("a", "b", "c", "d");
        leader.rounds(1);

        assertThat(cluster.archivedAfter(first)).hasSize(4).isEqualTo(cluster.logAfter(first));
        assertThat(leader.keptAfter).isEqualTo(leader.appliedIndex());
        leader.rounds(1);
        assertThat(cluster.head().end()).isEqualTo(cluster.log.getLast().position());
    }

    @Test
    void anIdleClusterAddsNoPiecesAndItsHeadTellsThatNothingHasChanged() throws IOException {
        Set<String> pieces = Set.copyOf(cluster.bucket.objects.keySet());

        leader.after(Duration.ofDays(30));

        assertThat(cluster.head().completeMillis()).isEqualTo(cluster.millis.get());
        assertThat(leader.progress.lagMillis()).isZero();
        leader.rounds(70);
        assertThat(cluster.bucket.objects).containsOnlyKeys(pieces);
    }

    @Test
    void anOutageIsCountedAndLosesNothing() throws IOException {
        cluster.bucket.fail("", Call.values());
        cluster.write("a");
        leader.rounds(20);

        assertThat(leader.progress.failures()).isEqualTo(20);
        assertThat(leader.progress.lagMillis()).isEqualTo(20_000);
        assertThat(leader.keptAfter).isEqualTo(first.index());

        cluster.bucket.heal();
        leader.rounds(1);
        assertThat(leader.progress.lagMillis()).isZero();
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
    }

    @Test
    void anArchiveThatIsAwayGetsAllEntriesWhenItIsBack() throws IOException {
        for (int seconds : List.of(3, 100)) {
            Map<String, byte[]> share = Map.copyOf(cluster.bucket.objects);
            long archived = leader.appliedIndex();
            cluster.bucket.objects.clear();
            cluster.write("during");
            leader.rounds(seconds);
            assertThat(cluster.bucket.objects.keySet())
                    .noneMatch(name -> name.startsWith(first.timeline().toString()));
            assertThat(leader.keptAfter).isEqualTo(archived);
            assertThat(leader.progress.failures()).isPositive();
            assertThat(leader.progress.isRestorable())
                    .as("in another timeline")
                    .isEqualTo(seconds > 30);

            cluster.bucket.objects.clear();
            cluster.bucket.objects.putAll(share);
            cluster.write("after");
            leader.rounds(3);

            assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
            assertThat(leader.progress.isRestorable()).isTrue();
        }
    }

    @Test
    void anEmptiedArchiveIsAGapAndGetsAnotherTimeline() throws IOException {
        cluster.bucket.objects.clear();

        leader.rounds(40);

        assertThat(leader.progress.gaps()).isOne();
        assertThat(cluster.head().annex().others())
                .containsExactly(Map.entry(first.timeline(), HeadAnnex.VANISHED));
    }

    @Test
    void filesThatArriveAfterARestartAreLeftAlone() {
        Map<String, byte[]> moved = Map.copyOf(cluster.bucket.objects);
        cluster.bucket.objects.clear();
        Member restarted = cluster.member().elect().rounds(1);
        assertThat(cluster.timeline).isNotEqualTo(Optional.of(first.timeline()));

        cluster.bucket.objects.putAll(moved);
        restarted.rounds(130);

        assertThat(cluster.bucket.objects).containsAllEntriesOf(moved);
    }

    @Test
    void aDeposedLeaderThatStillWritesChangesNeitherEntriesNorTheHead() throws IOException {
        cluster.write("a", "b");
        leader.stuckAt = leader.appliedIndex();
        Member next = cluster.member().elect().rounds(1);
        Head head = cluster.head();

        leader.rounds(10);

        assertThat(cluster.bucket.objects.keySet())
                .filteredOn(name -> name.endsWith(".segment"))
                .hasSize(2);
        assertThat(cluster.head()).isEqualTo(head);
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
        assertThat(leader.progress.gaps() + next.progress.gaps() + next.copies).isZero();
    }

    @Test
    void aLeaderThatLosesItsQuorumWritesItsLastEntriesOnce() throws IOException {
        cluster.write("last");
        leader.stepDown().rounds(1);
        cluster.write("of a successor");
        leader.rounds(3);

        assertThat(cluster.archivedAfter(first))
                .containsExactly(cluster.logAfter(first).getFirst());
    }

    @Test
    void aLeaderThatStopsWritesItsLastEntriesAndAHead() throws IOException {
        cluster.write("last");

        leader.stop();

        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
        assertThat(cluster.head().end()).isEqualTo(cluster.log.getLast().position());
    }

    @Test
    void leadersThatDieAtRandomCallsLeaveNoHole() throws IOException {
        var random = new Random(47);
        cluster.bucket.inject((_, _) -> {
            if (random.nextInt(4) == 0) {
                throw new IOException("lost");
            }
        });
        for (int step = 0; step < 200; step++) {
            cluster.write("x" + step, "y" + step);
            if (random.nextInt(5) == 0) {
                leader = cluster.member().elect();
            }
            leader.rounds(random.nextInt(3));
        }
        cluster.bucket.heal();
        leader.rounds(6);

        assertThat(cluster.head().bases()).containsExactly(first);
        assertThat(cluster.head().gaps()).isEmpty();
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
    }

    @Test
    void aFollowerKeepsItsLogFromTheLastHeadThatItCouldRead() {
        Member follower = cluster.member().rounds(1);
        cluster.write("a");
        leader.rounds(2);
        cluster.bucket.fail("", Call.GET);

        assertThat(follower.rounds(10).keptAfter).isEqualTo(first.index());
        cluster.bucket.heal();
        assertThat(follower.rounds(10).keptAfter).isEqualTo(leader.appliedIndex());
        assertThat(follower.progress.failures()).isOne();
    }

    @Test
    void entriesThatAreGoneAreRecordedAsAGapBeforeAnyLaterSegment() throws IOException {
        long complete = cluster.head().completeMillis();
        cluster.write("lost");
        Member next = cluster.member().elect();
        next.firstInLog = next.appliedIndex();
        cluster.bucket.inject((_, name) -> {
            if (name.endsWith(".head") && next.copies > 0) {
                throw new IOException("the head after the base is lost");
            }
        });
        next.rounds(1);
        cluster.write("kept");
        next.rounds(1);
        assertThat(cluster.bucket.objects.keySet()).noneMatch(name -> name.endsWith(".segment"));

        cluster.bucket.heal();
        next.rounds(1);
        cluster.member().elect().rounds(1);

        BaseName second = cluster.head().bases().getLast();
        assertThat(cluster.head().gaps())
                .containsExactly(
                        new Head.Gap(
                                first.index() + 1, second.index(), complete, second.timeMillis()));
        assertThat(next.progress.gaps()).isOne();
        assertThat(cluster.archivedAfter(second)).hasSize(2).isEqualTo(cluster.logAfter(second));
    }

    @Test
    void aNewLeaderWritesNoSegmentBeforeItsHead() {
        Set<String> pieces = Set.copyOf(cluster.bucket.objects.keySet());
        cluster.bucket.fail(".head", Call.PUT);

        cluster.member().elect().rounds(1).stepDown().rounds(1);

        assertThat(cluster.bucket.objects).containsOnlyKeys(pieces);
    }

    @Test
    void aTimelineWhoseFirstHeadWasNeverWrittenIsContinuedFromItsBase() throws IOException {
        var young = new FakeCluster(directory);
        young.bucket.fail(".head", Call.PUT);
        young.member().elect().rounds(1);
        young.bucket.heal();

        assertThat(young.member().elect().rounds(2).progress.gaps()).isZero();

        var catalog = new Catalog(young.bucket);
        assertThat(catalog.timelines()).hasSize(1);
        assertThat(catalog.bases(young.timeline.orElseThrow())).isEqualTo(young.head().bases());
    }

    @Test
    void aFullBucketDoesNotCostACheckpointEverySecond() {
        cluster.timeline = Optional.empty();
        cluster.bucket.fail("", Call.PUT);

        Member next = cluster.member().elect().rounds(120);

        assertThat(next.copies).isEqualTo(7);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void nothingIsWrittenOrKeptBeforeEntriesHaveTimes() {
        var old = new FakeCluster(directory);
        old.hasStamps = false;

        Member waiting = old.member().elect().rounds(10);

        assertThat(old.bucket.objects).isEmpty();
        assertThat(old.log).as("no command that older members can't read").hasSize(1);
        assertThat(waiting.keptAfter).isEqualTo(waiting.appliedIndex());
        assertThat(waiting.progress.lagMillis()).isEqualTo(10_000);
    }

    @Test
    void aBucketThatHangsShowsAsLagAndDoesNotHoldUpAStop() throws InterruptedException {
        var hanging = new CountDownLatch(1);
        var released = new CountDownLatch(1);
        cluster.bucket.inject((_, _) -> {
            hanging.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
                released.countDown();
                throw new InterruptedIOException();
            }
        });

        try (var archiver =
                new Archiver(
                        cluster.member().elect(),
                        cluster.bucket,
                        PieceCipher.NONE,
                        FakeCluster.POLICY,
                        cluster.clock(),
                        new Random(2),
                        cluster.ticker())) {
            archiver.start();
            hanging.await();
            cluster.millis.addAndGet(30_000);
            assertThat(archiver.progress().lagMillis()).isEqualTo(30_000);
            cluster.bucket.heal();
        }

        assertThat(released.await(2, TimeUnit.MINUTES)).isTrue();
    }
}
