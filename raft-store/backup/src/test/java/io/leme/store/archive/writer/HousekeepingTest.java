package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.bucket.FaultyBucket.Call;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.archive.writer.FakeCluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Bases every hour, and a retention of three.
final class HousekeepingTest {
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
    void everyMomentWithinTheRetentionStaysAndOlderPiecesGo() throws IOException {
        for (int step = 0; step < 30; step++) {
            if (step % 4 == 0) {
                leader = cluster.member().elect().rounds(1);
            }
            writeFor(1, Duration.ofMinutes(20));

            BaseName oldest = cluster.head().bases().getFirst();
            assertThat(oldest.timeMillis())
                    .isLessThanOrEqualTo(
                            Math.max(
                                    first.timeMillis(),
                                    cluster.millis.get() - Duration.ofHours(3).toMillis()));
            assertThat(cluster.archivedAfter(oldest)).isEqualTo(cluster.logAfter(oldest));
        }
        leader.after(Duration.ofMinutes(1));

        var catalog = new Catalog(cluster.bucket);
        List<BaseName> bases = cluster.head().bases();
        assertThat(catalog.bases(first.timeline())).hasSize(4).isEqualTo(bases);
        assertThat(catalog.heads(first.timeline())).containsExactly(cluster.head().name());
        List<SegmentName> segments = new ArrayList<>();
        catalog.segmentsAfter(first.timeline(), -1, segments::add);
        assertThat(segments.getFirst().last()).isEqualTo(bases.getFirst().index());
    }

    @Test
    void aClusterThatWasIdleForLongerThanTheRetentionIsContinued() throws IOException {
        writeFor(1, Duration.ofHours(1));
        for (int day = 0; day < 3; day++) {
            leader.after(Duration.ofDays(1));
        }

        cluster.member().elect().rounds(1);

        assertThat(cluster.bucket.objects).doesNotContainKey(first.toString());
        assertThat(cluster.timeline).contains(first.timeline());
    }

    @Test
    void nothingIsDeletedWhileNoHeadCanBeWritten() throws IOException {
        writeFor(2, Duration.ofHours(1));
        cluster.bucket.fail(".head", Call.PUT);

        writeFor(5, Duration.ofHours(1));

        assertThat(cluster.head().bases()).startsWith(first);
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
    }

    @Test
    void aLostBaseIsReplacedAndStaysInTheHead() throws IOException {
        cluster.bucket.objects.remove(first.toString());

        writeFor(1, Duration.ofMinutes(1));

        assertThat(cluster.head().bases()).hasSize(2).startsWith(first);
    }

    @Test
    void basesOfADamagedStateDoNotReplaceAnIntactOne() throws IOException {
        cluster.damaged = true;
        writeFor(3, Duration.ofHours(1));
        leader = cluster.member().elect().rounds(1);
        writeFor(5, Duration.ofHours(1));

        assertThat(cluster.head().bases()).startsWith(first);
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));

        cluster.damaged = false;
        writeFor(7, Duration.ofHours(1));
        assertThat(cluster.bucket.objects).doesNotContainKey(first.toString());
    }

    @Test
    void aLostBaseDoesNotReplaceAnOlderOne() throws IOException {
        writeFor(2, Duration.ofHours(1));
        cluster.bucket.objects.remove(cluster.head().bases().get(1).toString());

        writeFor(5, Duration.ofMinutes(30));

        assertThat(cluster.head().bases()).startsWith(first);
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
    }

    @Test
    void segmentsGoOnWhileBasesFailAndBasesWhileDeletionsFail() throws IOException {
        cluster.bucket.fail(".base", Call.PUT);
        writeFor(5, Duration.ofHours(1));
        assertThat(leader.progress.failures()).isEqualTo(5);
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));

        cluster.bucket.fail("", Call.DELETE);
        writeFor(6, Duration.ofHours(1));
        assertThat(new Catalog(cluster.bucket).bases(first.timeline())).hasSize(7);
        assertThat(cluster.head().bases()).hasSize(4);
    }

    @Test
    void aClockThatIsAheadDeletesNothingAndBasesGoOnAfterIt() throws IOException {
        writeFor(1, Duration.ofHours(1));
        cluster.clockErrorMillis = Duration.ofDays(30).toMillis();
        leader = cluster.member().elect().rounds(1);
        writeFor(3, Duration.ofMinutes(20));
        cluster.clockErrorMillis = 0;
        writeFor(1, Duration.ofHours(1));

        assertThat(cluster.head().bases()).hasSize(4).startsWith(first);
        assertThat(cluster.head().bases().getLast().timeMillis()).isLessThan(cluster.millis.get());
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
        assertThat(leader.progress.clockJumps()).isOne();
    }

    @ParameterizedTest
    @CsvSource({".base, true", ".base, false", ".segment, true", ".segment, false"})
    void aBadPieceOfTheLastMomentIsReportedUntilANewBaseIsWritten(String piece, boolean missing)
            throws IOException {
        writeFor(1, Duration.ofMinutes(1));
        cluster.bucket.objects.replaceAll(
                (name, bytes) -> name.endsWith(piece) ? new byte[50] : bytes);
        cluster.bucket.objects.keySet().removeIf(name -> missing && name.endsWith(piece));
        cluster.bucket.fail(".base", Call.PUT);
        writeFor(2, Duration.ofMinutes(1));
        assertThat(leader.progress.isRestorable()).isFalse();

        cluster.bucket.heal();
        writeFor(2, Duration.ofMinutes(1));

        assertThat(leader.progress.isRestorable()).isTrue();
        assertThat(leader.progress.gaps()).isOne();
        assertThat(cluster.head().bases()).hasSize(2);
    }

    @Test
    void aDamagedBaseSupersedesNothing() throws IOException {
        writeFor(2, Duration.ofHours(1));
        cluster.bucket.objects.put(cluster.head().bases().get(1).toString(), new byte[50]);

        writeFor(5, Duration.ofMinutes(30));

        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
    }

    @Test
    void olderPiecesThatTheHeadOfAnEarlierReleaseLacksAreKept() throws IOException {
        writeFor(1, Duration.ofHours(1));
        Head head = cluster.head();
        new Pieces(cluster.bucket, cluster.cipher)
                .writeHead(
                        new Head(
                                head.name(),
                                1,
                                head.end(),
                                head.completeMillis(),
                                List.of(head.bases().getLast()),
                                List.of()));
        leader = cluster.member().elect();

        writeFor(3, Duration.ofMinutes(1));

        assertThat(cluster.head().bases()).isEqualTo(head.bases());
        assertThat(cluster.archivedAfter(first)).isEqualTo(cluster.logAfter(first));
    }

    private void writeFor(int steps, Duration step) {
        for (int i = 0; i < steps; i++) {
            cluster.write("at " + cluster.millis);
            leader.after(step);
            leader.rounds(1);
        }
    }
}
