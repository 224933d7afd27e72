package io.leme.store.config;

import io.leme.store.config.flag.Flag;
import io.leme.store.config.flag.FlagValues;
import io.leme.store.config.flag.GoSyntax;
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
        if (values.given(Flag.ARCHIVE_URL).isEmpty()) {
            for (Flag flag :
                    List.of(
                            Flag.ARCHIVE_RETENTION,
                            Flag.ARCHIVE_BASE_INTERVAL,
                            Flag.ARCHIVE_KEY_FILE)) {
                values.warnNoEffect(flag, "there is no --archive-url");
            }
            return Optional.empty();
        }
        return Optional.of(
                new ArchiveSettings(
                        values.text(Flag.ARCHIVE_URL),
                        duration(values, Flag.ARCHIVE_RETENTION, Duration.ZERO),
                        duration(values, Flag.ARCHIVE_BASE_INTERVAL, SHORTEST_INTERVAL),
                        values.path(Flag.ARCHIVE_KEY_FILE)));
    }

    /// Go's durations have no days.
    private static Duration duration(FlagValues values, Flag flag, Duration least) {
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
