package io.leme.store.archive.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.bucket.FaultyBucket.Call;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import io.leme.store.archive.writer.FakeCluster.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The archive of a cluster that follows another one, and replaces its copy.
final class NewSnapshotTest {
    private FakeCluster cluster;
    private Member leader;

    @BeforeEach
    void elect(@TempDir Path directory) {
        cluster = new FakeCluster(directory);
        leader = cluster.member().elect();
    }

    @Test
    void nothingIsArchivedOrKeptBeforeTheFirstCopy() {
        cluster.discardKeys();
        leader.rounds(60);

        assertThat(cluster.bucket.objects).isEmpty();
        assertThat(leader.keptAfter).isEqualTo(leader.appliedIndex());
        assertThat(leader.progress.lagMillis()).isZero();
        assertThat(leader.progress.failures()).isZero();
    }

    @Test
    void theOldTimelineGetsItsLastEntriesAfterAnOutage() throws IOException {
        Head old = beginAndWrite();
        cluster.bucket.fail("", Call.PUT);
        cluster.discardKeys();
        assertThat(leader.rounds(3).keptAfter).isEqualTo(old.end().index());
        cluster.bucket.heal();

        assertEndsBeforeTheSnapshot(old);
    }

    @Test
    void aNewLeaderWritesThem() throws IOException {
        Head old = beginAndWrite();
        leader = cluster.member().rounds(1);
        cluster.discardKeys();
        leader.elect();

        assertEndsBeforeTheSnapshot(old);
    }

    @Test
    void aSnapshotInTheMiddleOfARoundStaysOutOfTheOldTimeline() throws IOException {
        Head old = beginAndWrite();
        cluster.bucket.inject((_, _) -> {
            cluster.bucket.heal();
            cluster.discardKeys();
        });
        leader.after(Duration.ofHours(2));

        assertEndsBeforeTheSnapshot(old);
    }

    private Head beginAndWrite() throws IOException {
        leader.rounds(2);
        cluster.write("a", "b", "c", "d");
        return cluster.head();
    }

    private void assertEndsBeforeTheSnapshot(Head old) throws IOException {
        var catalog = new Catalog(cluster.bucket);
        Timeline left = old.name().timeline();
        assertThat(leader.rounds(2).keptAfter).isEqualTo(leader.appliedIndex());
        assertThat(catalog.timelines()).containsExactly(left);
        cluster.complete = true;
        leader.rounds(2);

        BaseName base = old.bases().getFirst();
        var pieces = new Pieces(cluster.bucket, PieceCipher.NONE);
        assertThat(catalog.bases(left)).containsExactly(base);
        assertThat(cluster.archivedAfter(base)).isEqualTo(cluster.logAfter(base).subList(0, 4));
        assertThat(pieces.readHead(catalog.heads(left).getLast()).end().index())
                .isEqualTo(base.index() + 4);
        assertThat(cluster.head().annex().others()).containsEntry(left, pieces.fingerprint(left));
        assertThat(leader.progress.gaps()).isZero();
    }
}
