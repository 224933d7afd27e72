package io.leme.launcher.flag.backup;

import io.leme.common.time.HumanTime;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// `--from`, and the options that choose a moment of an archive.
public final class FromOptions {
    private static final Option FROM =
            new Option(
                    "--from",
                    "FILE",
                    "Serve a copy of a cluster's backup: a snapshot of etcd or Leme, or the"
                            + " folder or URL of an archive. No controller runs unless"
                            + " --controllers or --nodes is given. The copy is in memory unless"
                            + " --data-dir is given.");
    private static final Option AT =
            new Option(
                    "--at",
                    "TIME",
                    "The moment of that archive, such as 14:05 or 10m (default: its end).");
    private static final Option KEY_FILE =
            new Option("--from-key-file", "FILE", "Keys that decrypt that archive.");
    private static final Option TIMELINE =
            new Option("--from-timeline", "NAME", "One of that archive's timelines.");

    public static final List<Option> ALL = List.of(FROM, AT, KEY_FILE, TIMELINE);

    private FromOptions() {}

    /// Empty without `--from`.
    public static Optional<UpBackup> backup(OptionValues values, FlagChecks checks) {
        Optional<String> archive =
                given(values, FROM)
                        .filter(from -> from.contains("://") || Files.isDirectory(Path.of(from)));
        if (archive.isPresent()) {
            return Optional.of(
                    new UpBackup.OfArchive(
                            archive.get(),
                            given(values, AT).flatMap(text -> time(text, checks)),
                            checks.file(KEY_FILE.name(), values.path(KEY_FILE)),
                            given(values, TIMELINE)));
        }
        for (Option option : List.of(AT, KEY_FILE, TIMELINE)) {
            if (values.isGiven(option)) {
                checks.problems().add(option.name() + " needs an archive in " + FROM.name());
            }
        }
        return checks.file(FROM.name(), values.path(FROM)).map(UpBackup.OfSnapshot::new);
    }

    private static Optional<String> given(OptionValues values, Option option) {
        return values.isGiven(option)
                ? Optional.of(values.text(option)).filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    private static Optional<Instant> time(String text, FlagChecks checks) {
        try {
            return Optional.of(HumanTime.parse(text, Instant.now(), ZoneId.systemDefault()));
        } catch (IllegalArgumentException malformed) {
            checks.problems().add(AT.name() + ": " + malformed.getMessage());
            return Optional.empty();
        }
    }
}
