package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.time.HumanTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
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

    /// Reads `--from`, and the flags that choose a moment of an archive. Empty without `--from`.
    static Optional<UpBackup> of(CommandLine line) {
        Optional<String> archive =
                line.optional("--from")
                        .filter(from -> from.contains("://") || Files.isDirectory(Path.of(from)));
        if (archive.isPresent()) {
            return Optional.of(
                    new OfArchive(
                            archive.get(),
                            time(line),
                            FlagChecks.file(line, "--from-key-file"),
                            line.optional("--timeline")));
        }
        for (String option : List.of("--at", "--from-key-file", "--timeline")) {
            if (line.isGiven(option)) {
                line.problem(line.nameOf(option) + " needs an archive in --from");
            }
        }
        return FlagChecks.file(line, "--from").map(OfSnapshot::new);
    }

    /// The time of `--at`.
    static Optional<Instant> time(CommandLine line) {
        try {
            return line.optional("--at")
                    .map(text -> HumanTime.parse(text, Instant.now(), ZoneId.systemDefault()));
        } catch (IllegalArgumentException malformed) {
            line.problem("--at: " + malformed.getMessage());
            return Optional.empty();
        }
    }

    /// The file or the URL.
    default String location() {
        return switch (this) {
            case OfSnapshot snapshot -> snapshot.file().toString();
            case OfArchive archive -> archive.url();
        };
    }
}
