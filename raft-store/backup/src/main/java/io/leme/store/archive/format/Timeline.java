package io.leme.store.archive.format;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One history of one cluster, in which a log index means one entry. A cluster that is restored or
/// forced to be new reuses indexes, so it begins another timeline.
///
/// @param id the second of its beginning in the upper half, and a random number in the lower
public record Timeline(long id) implements Comparable<Timeline> {
    private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}Z)-([0-9a-f]{8})");
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    public static Timeline beginningAt(Instant time, int random) {
        return new Timeline(time.getEpochSecond() << Integer.SIZE | Integer.toUnsignedLong(random));
    }

    /// Empty if `name` is not that of a timeline.
    public static Optional<Timeline> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            Instant time = Instant.from(SECONDS.parse(parts.group(1)));
            return Optional.of(beginningAt(time, HexFormat.fromHexDigits(parts.group(2))))
                    .filter(timeline -> timeline.toString().equals(name));
        } catch (DateTimeException noDate) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(Timeline other) {
        return Long.compareUnsigned(id, other.id);
    }

    /// The name of its folder, such as `20260102T140500Z-3fa9c1d2`.
    @Override
    public String toString() {
        // A formatter would take most of the time of a long listing.
        LocalDateTime time = LocalDateTime.ofEpochSecond(id >>> Integer.SIZE, 0, ZoneOffset.UTC);
        int date = (time.getYear() * 100 + time.getMonthValue()) * 100 + time.getDayOfMonth();
        int ofDay = (time.getHour() * 100 + time.getMinute()) * 100 + time.getSecond();
        return date
                + "T"
                + SegmentName.padded(ofDay, 6)
                + "Z-"
                + HexFormat.of().toHexDigits((int) id);
    }
}
