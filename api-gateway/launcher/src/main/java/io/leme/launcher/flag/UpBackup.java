package io.leme.launcher.flag;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/// The backup from which `leme up` creates its store.
public sealed interface UpBackup {
    /// A snapshot of etcd or Leme.
    record OfSnapshot(Path file) implements UpBackup {}

    /// A moment of a continuous archive.
    ///
    /// @param time empty for the end of the archive
    record OfArchive(
            String url, Optional<Instant> time, Optional<Path> keyFile, Optional<String> timeline)
            implements UpBackup {}

    /// The file or the URL.
    default String location() {
        return switch (this) {
            case OfSnapshot snapshot -> snapshot.file().toString();
            case OfArchive archive -> archive.url();
        };
    }
}
