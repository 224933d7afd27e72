package io.leme.store.archive.format;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names a copy of the state: `TIMELINE/bases/INDEX-REVISION-MILLIS.base`.
///
/// @param index of the last log entry in the state
/// @param revision of the state
/// @param timeMillis when it was taken, and not before the stamp of its revision. Every moment from
///   then on can be restored from it.
public record BaseName(Timeline timeline, long index, long revision, long timeMillis) {
    public static final Comparator<BaseName> ORDER =
            Comparator.comparingLong(BaseName::index).thenComparingLong(BaseName::timeMillis);

    private static final Pattern NAME =
            Pattern.compile(".*/(\\d{16})-(\\d{1,18})-(\\d{1,18})\\.base");

    static String folder(Timeline timeline) {
        return timeline + "/bases/";
    }

    static Optional<BaseName> parse(Timeline timeline, String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                        new BaseName(
                                timeline,
                                Long.parseLong(parts.group(1)),
                                Long.parseLong(parts.group(2)),
                                Long.parseLong(parts.group(3))))
                .filter(base -> base.toString().equals(name));
    }

    /// The name in the bucket.
    @Override
    public String toString() {
        return folder(timeline)
                + String.format(Locale.ROOT, "%016d-%d-%d.base", index, revision, timeMillis);
    }
}
