package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.command.Author;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.revision.Stamp;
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

/// Archives that were saved in formats 2 to 4 open whole. `SnapshotFileTest` has one of format 1.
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
        Path directory = root.resolve("state");
        golden(3).unpack(Files.createDirectories(new StateDirectory(directory).current()));

        try (var state = new Applier(directory, RocksBackend::open, ApplyObserver.NONE);
                ReadView view = state.open()) {
            long time = Instant.parse("2026-12-28T08:14:35.575Z").toEpochMilli();
            Author alice = Author.of("", "alice", "kubectl", "", "", "");
            assertThat(new Stamps(view).atTime(time)).contains(new Stamp(2, time, alice, 84));
            assertThat(state.position().historyBytes()).isEqualTo(5_153);
            assertThat((int) (view.stateHash().hash() >>> Integer.SIZE)).isEqualTo(0xd15a354f);
        }
    }

    /// Revision 3 was written while the clock was a year ahead.
    @Test
    void anArchiveOfFormatFourHasItsCorrectedTimes() throws IOException {
        Path directory = root.resolve("state");
        golden(4).unpack(Files.createDirectories(new StateDirectory(directory).current()));

        try (var state = new Applier(directory, RocksBackend::open, ApplyObserver.NONE);
                ReadView view = state.open()) {
            assertThat(new Stamps(view).of(3).map(Stamp::timeMillis).map(Instant::ofEpochMilli))
                    .contains(Instant.parse("2026-12-30T09:09:11.260Z"));
            assertThat((int) (view.stateHash().hash() >>> Integer.SIZE)).isEqualTo(0xc024f21c);
        }
    }

    private SnapshotFile golden(int format) throws IOException {
        String name = "/golden/snapshot/archive-format-" + format + ".db.gz";
        try (var content = new GZIPInputStream(getClass().getResourceAsStream(name))) {
            return new SnapshotFile(
                    Files.write(root.resolve("archive.db"), content.readAllBytes()));
        }
    }
}
