package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.CommandAuthor;
import io.leme.store.command.FollowState;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.SnapshotStatus;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Archives that were saved in formats 2 to 7 open whole. `SnapshotFileTest` has one of format 1.
final class GoldenArchivesTest {
    @TempDir private Path root;

    /// The file has large values from before and after the format began.
    @Test
    void anArchiveOfFormatTwoHasTheHashThatItsReleasePrinted() throws IOException {
        SnapshotFile archive = golden(2);

        assertThat(SnapshotStatus.of(archive, archive::unpack, RocksBackend::open))
                .isEqualTo(new SnapshotStatus(0x7d007595, 21, 4, 117_792));
    }

    @Test
    void anArchiveOfFormatThreeHasItsStamps() throws IOException {
        try (var state = open(3);
                ReadView view = state.open()) {
            long time = Instant.parse("2026-12-28T08:14:35.575Z").toEpochMilli();
            CommandAuthor alice = CommandAuthor.of("", "alice", "kubectl", "", "", "");
            assertThat(new Stamps(view).atTime(time))
                    .contains(new RevisionStamp(2, time, alice, 84));
            assertThat(state.position().historyBytes()).isEqualTo(5_153);
            assertThat((int) (view.stateHash().hash() >>> Integer.SIZE)).isEqualTo(0xd15a354f);
        }
    }

    /// Revision 3 was written while the clock was a year ahead.
    @Test
    void anArchiveOfFormatFourHasItsCorrectedTimes() throws IOException {
        try (var state = open(4);
                ReadView view = state.open()) {
            assertThat(
                            new Stamps(view)
                                    .of(3)
                                    .map(RevisionStamp::timeMillis)
                                    .map(Instant::ofEpochMilli))
                    .contains(Instant.parse("2026-12-30T09:09:11.260Z"));
            assertThat((int) (view.stateHash().hash() >>> Integer.SIZE)).isEqualTo(0xc024f21c);
        }
    }

    /// Of a standby that has taken over from etcd 3.7, which has printed the ids and the hash.
    @Test
    void anArchiveOfFormatFiveHasItsPromotion() throws IOException {
        try (var state = open(5);
                ReadView view = state.open()) {
            FollowState follow = state.follow().state();
            assertThat(state.isComplete()).isTrue();
            assertThat(follow.phase()).isEqualTo(FollowState.Phase.PROMOTED);
            assertThat(follow.source().clusterId()).isEqualTo(8032073903102581438L);
            assertThat(Long.toUnsignedString(follow.fence().id()))
                    .isEqualTo("18346556555689721857");
            assertThat(follow.revision()).isEqualTo(6);
            assertThat(view.hashKv(6)).isEqualTo(1607010883);
        }
    }

    /// Of a standby of etcd 3.7, which has printed the id.
    @Test
    void anArchiveOfFormatSixHasItsNotes() throws IOException {
        try (var state = open(6)) {
            var sighting = state.source().notes().sighting();
            assertThat(Long.toUnsignedString(sighting.clusterId()))
                    .isEqualTo("15569393511199180609");
            assertThat(sighting.memberUrls()).containsExactly("http://127.0.0.1:48429");
            assertThat(sighting.revision()).isEqualTo(3);
        }
    }

    /// It was saved after a deletion of 140 MB and a compaction. Its member has printed the hash.
    @Test
    void anArchiveOfFormatSevenHasItsHash() throws IOException {
        try (var state = open(7);
                ReadView view = state.open()) {
            assertThat(state.format()).isEqualTo(7);
            assertThat(view.hashKv(106)).isEqualTo(964060069);
        }
    }

    private Applier open(int format) throws IOException {
        Path directory = root.resolve("state");
        golden(format).unpack(Files.createDirectories(new StateDirectory(directory).current()));
        return new Applier(directory, RocksBackend::open, ApplyObserver.NONE);
    }

    private SnapshotFile golden(int format) throws IOException {
        String name = "/golden/snapshot/archive-format-" + format + ".db.gz";
        try (var content = new GZIPInputStream(getClass().getResourceAsStream(name))) {
            return new SnapshotFile(
                    Files.write(root.resolve("archive.db"), content.readAllBytes()));
        }
    }
}
