package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.time.HumanTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// `--from`, and the options that choose a moment of an archive.
final class FromOptions {

    private FromOptions() {}

    /// Empty without `--from`.
    static Optional<UpBackup> backup(CommandLine line) {
        Optional<String> archive =
                line.optional("--from")
                        .filter(from -> from.contains("://") || Files.isDirectory(Path.of(from)));
        if (archive.isPresent()) {
            return Optional.of(
                    new UpBackup.OfArchive(
                            archive.get(),
                            line.optional("--at").flatMap(text -> time(text, line)),
                            FlagChecks.file(line, "--from-key-file"),
                            line.optional("--timeline")));
        }
        for (String option : List.of("--at", "--from-key-file", "--timeline")) {
            if (line.isGiven(option)) {
                line.problem(line.nameOf(option) + " needs an archive in --from");
            }
        }
        return FlagChecks.file(line, "--from").map(UpBackup.OfSnapshot::new);
    }

    private static Optional<Instant> time(String text, CommandLine line) {
        try {
            return Optional.of(HumanTime.parse(text, Instant.now(), ZoneId.systemDefault()));
        } catch (IllegalArgumentException malformed) {
            line.problem("--at: " + malformed.getMessage());
            return Optional.empty();
        }
    }
}
