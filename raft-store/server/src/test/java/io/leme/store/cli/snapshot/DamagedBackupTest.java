package io.leme.store.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.BadPieceException;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.Bytes;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.TarWriter;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.testbed.fault.FileDamage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Backups whose own checksums match, because their files were damaged before they were packed.
@Tag("slow")
final class DamagedBackupTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({"FLIPPED,.sst", "MISSING,.sst", "CUT,MANIFEST", "MISSING,CURRENT"})
    void snapshotIsNeitherDescribedNorRestored(FileDamage how, String sort) throws Exception {
        String file = snapshot(damagedState(how, sort)).toString();
        Path data = directory.resolve("data");

        assertThat(CommandRun.of("status", InputStream.nullInputStream(), file).outputWith(1))
                .contains(sort);
        assertThat(CommandRun.restore(file, "--data-dir=" + data).outputWith(1)).contains(sort);
        assertThat(data).doesNotExist();
    }

    @Test
    void downloadedSnapshotIsRefused() throws Exception {
        var file = new SnapshotFile(snapshot(damagedState(FileDamage.FLIPPED, ".sst")));

        assertThatThrownBy(() -> file.verifyFiles(RocksBackend::verifyFile))
                .hasMessageContaining("holds a damaged state");
        assertThat(directory).isDirectoryNotContaining("glob:**/leme-snapshot-*");
    }

    @Test
    void baseIsBadAndRestoreUsesAnOlderOne() throws IOException {
        Path archive = Files.createDirectory(directory.resolve("archive"));
        var pieces = new Pieces(new FolderBucket(archive), PieceCipher.NONE);
        var timeline = new Timeline(1);
        var older = new BaseName(timeline, 1, 1, 1000);
        var newer = new BaseName(timeline, 2, 1, 2000);
        pieces.writeBase(older, 1, new TarWriter(state(1))::writeTo);
        pieces.writeBase(
                newer, 1, new TarWriter(damagedState(FileDamage.FLIPPED, ".sst"))::writeTo);
        var entry = new CommittedEntry(new LogPosition(1, 2), ByteBuffer.allocate(0));
        pieces.writeSegment(timeline, 1, new LogSegment(new LogPosition(1, 1), List.of(entry)));

        pieces.verifyBase(older, checkWithin(Long.MAX_VALUE));
        assertThatThrownBy(() -> pieces.verifyBase(older, checkWithin(10)))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("no room");
        assertThatThrownBy(() -> pieces.verifyBase(newer, checkWithin(Long.MAX_VALUE)))
                .isInstanceOf(BadPieceException.class);
        var restore =
                CommandRun.restore(
                        "--archive-url=" + archive, "--data-dir=" + directory.resolve("data"));
        assertThat(restore.outputWith(0)).contains("checksum mismatch", "reading " + older);
    }

    private Pieces.BaseFiles checkWithin(long roomBytes) throws IOException {
        Path work = Files.createTempDirectory(directory, "work");
        return tar -> tar.inspect(work, roomBytes, RocksBackend::verifyFile);
    }

    private Path state(long index) {
        Path copy = directory.resolve("copy-" + index);
        try (var state =
                new Applier(directory.resolve("state"), RocksBackend::open, ApplyObserver.NONE)) {
            state.advance(new LogPosition(1, index));
            state.checkpointUnverified(copy);
        }
        return copy;
    }

    /// The largest file has a row that nothing reads, so only a verification finds its damage.
    private Path damagedState(FileDamage how, String sort) throws IOException {
        Path copy = state(2);
        byte[] value = new byte[20_000];
        new Random(1).nextBytes(value);
        try (var rows = RocksBackend.open(copy)) {
            Batch batch = rows.newBatch();
            batch.put(Table.VALUES, Bytes.utf8("unused"), Bytes.wrap(value));
            rows.write(batch);
        }
        how.applyTo(copy, sort);
        return copy;
    }

    private Path snapshot(Path state) throws Exception {
        var bytes = new ByteArrayOutputStream();
        new TarWriter(state).writeTo(bytes);
        bytes.writeBytes(MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray()));
        return Files.write(directory.resolve("snapshot"), bytes.toByteArray());
    }
}
