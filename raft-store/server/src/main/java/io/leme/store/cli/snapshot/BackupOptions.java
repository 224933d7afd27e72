package io.leme.store.cli.snapshot;

import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.RestoreLog;
import io.leme.store.base.Ticker;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options that name a backup: a snapshot, or an archive.
final class BackupOptions {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "A snapshot.")
    private @Nullable Path file;

    @Option(
            names = "--archive",
            paramLabel = "URL",
            description = "An archive, in place of FILE: a folder, or s3://BUCKET/PREFIX.")
    private @Nullable String url;

    @Option(
            names = "--archive-key-file",
            paramLabel = "FILE",
            description = "The keys of an encrypted archive.")
    private @Nullable Path keyFile;

    @Option(
            names = "--timeline",
            paramLabel = "NAME",
            description = "One of the archive's timelines, as verify prints them.")
    private @Nullable String timeline;

    @Option(
            names = "--temp-dir",
            paramLabel = "DIR",
            description = "Where verify and --prefix keep their copies of the state.")
    private Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

    /// Empty if the backup is an archive.
    Optional<SnapshotFile> snapshot() {
        if ((file == null) == (url == null)) {
            throw new InvalidSettingsException("name either a snapshot FILE or --archive URL");
        }
        if (file != null && Files.isDirectory(file)) {
            throw new InvalidSettingsException(
                    file + " is a folder; name an archive with --archive");
        }
        return Optional.ofNullable(file).map(SnapshotFile::new);
    }

    ArchiveReader openArchive() throws IOException {
        try {
            return ArchiveReader.open(
                    Objects.requireNonNull(url),
                    Optional.ofNullable(keyFile),
                    Optional.ofNullable(timeline));
        } catch (IllegalArgumentException malformed) {
            throw new InvalidSettingsException("--archive: " + malformed.getMessage());
        } catch (IOException unreadable) {
            throw new IOException("--archive-key-file: " + unreadable.getMessage(), unreadable);
        }
    }

    WorkDirectory workDirectory() throws IOException {
        return new WorkDirectory(temporary);
    }

    static RestoreLog log() {
        return new RestoreLog(ZoneId.systemDefault(), System.err::println, Ticker.SYSTEM);
    }
}
