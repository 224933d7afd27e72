package io.leme.store.archive.format;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names the log entries from `first` to `last`: `TIMELINE/segments/GROUP/LAST-FIRST-TERM.segment`.
/// Names are ordered by `last`, so a listing can begin with the segment that holds a given entry.
/// The group, which is `last` without its last five digits, keeps folders small.
///
/// @param writerTerm the term of the leader that wrote it, so that no leader replaces a segment of
///   another
public record SegmentName(Timeline timeline, long first, long last, long writerTerm) {
    public static final Comparator<SegmentName> ORDER =
            Comparator.comparingLong(SegmentName::last)
                    .thenComparingLong(SegmentName::first)
                    .thenComparingLong(SegmentName::writerTerm);

    private static final Pattern NAME =
            Pattern.compile(".*/(\\d{16})-(\\d{1,16})-(\\d{1,18})\\.segment");
    private static final long GROUP_ENTRIES = 100_000;

    static String folder(Timeline timeline) {
        return timeline + "/segments/";
    }

    /// Less than the names of the segments that end at `last` or later, and greater than the
    /// others.
    static String lowerBound(Timeline timeline, long last) {
        return folder(timeline) + padded(last / GROUP_ENTRIES, 11) + "/" + padded(last, 16);
    }

    /// Much cheaper than a format, which counts in a listing of a week.
    static String padded(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(Math.max(0, digits - text.length())) + text;
    }

    static Optional<SegmentName> parse(Timeline timeline, String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                        new SegmentName(
                                timeline,
                                Long.parseLong(parts.group(2)),
                                Long.parseLong(parts.group(1)),
                                Long.parseLong(parts.group(3))))
                .filter(segment ->
                        segment.first <= segment.last && segment.toString().equals(name));
    }

    /// The name in the bucket.
    @Override
    public String toString() {
        return lowerBound(timeline, last) + "-" + first + "-" + writerTerm + ".segment";
    }
}
