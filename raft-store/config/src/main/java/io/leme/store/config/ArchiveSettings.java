package io.leme.store.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Where the archive is, and what it keeps.
///
/// @param url as it was given; checked when the bucket is opened
/// @param retention how far back every moment can be restored; zero for ever
public record ArchiveSettings(
        String url, Duration retention, Duration baseInterval, Optional<Path> keyFile) {
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);

    /// Empty without a URL.
    static Optional<ArchiveSettings> of(FlagValues values) {
        if (values.given("--archive-url").isEmpty()) {
            for (String flag :
                    List.of(
                            "--archive-retention",
                            "--archive-base-interval",
                            "--archive-key-file")) {
                values.warnNoEffect(flag, "there is no --archive-url");
            }
            return Optional.empty();
        }
        return Optional.of(
                new ArchiveSettings(
                        values.text("--archive-url"),
                        duration(values, "--archive-retention", Duration.ZERO),
                        duration(values, "--archive-base-interval", SHORTEST_INTERVAL),
                        values.path("--archive-key-file")));
    }

    /// Go's durations have no days.
    private static Duration duration(FlagValues values, String flag, Duration least) {
        String text = values.text(flag);
        Optional<Duration> duration =
                text.matches("\\d{1,5}d")
                        ? Optional.of(Duration.ofDays(Long.parseLong(text.replace("d", ""))))
                        : GoSyntax.duration(text);
        if (duration.isEmpty()) {
            values.problem(flag, "is not a duration such as 7d, 6h or 30m");
        } else if (duration.get().compareTo(least) < 0) {
            values.problem(flag, "is less than " + least.toSeconds() + "s");
        }
        return duration.orElse(least);
    }
}
