package io.leme.store.cli.snapshot;

import io.leme.common.cli.CommandLine;
import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The options that name a backup: a snapshot, or an archive.
record BackupOptions(CommandLine line) {

    /// Empty if the backup is an archive.
    Optional<SnapshotFile> snapshot() {
        line.need("--archive-url", "--archive-key-file", "--timeline");
        Optional<Path> file = line.operands().stream().findFirst().map(Path::of);
        if (file.isPresent() == line.isGiven("--archive-url")) {
            throw new InvalidSettingsException("name either a snapshot FILE or --archive-url URL");
        }
        if (file.filter(Files::isDirectory).isPresent()) {
            throw new InvalidSettingsException(
                    file.get() + " is a folder; name an archive with --archive-url");
        }
        return file.map(SnapshotFile::new);
    }

    ArchiveReader openArchive() throws IOException {
        try {
            return ArchiveReader.open(
                    line.text("--archive-url"),
                    line.path("--archive-key-file"),
                    line.all("--timeline").stream().reduce((_, last) -> last));
        } catch (IllegalArgumentException malformed) {
            throw new InvalidSettingsException(
                    line.nameOf("--archive-url") + ": " + malformed.getMessage());
        } catch (IOException unreadable) {
            throw new IOException("--archive-key-file: " + unreadable.getMessage(), unreadable);
        }
    }

    WorkDirectory workDirectory() throws IOException {
        return new WorkDirectory(
                Path.of(line.optional("--temp-dir").orElse(System.getProperty("java.io.tmpdir"))));
    }
}
