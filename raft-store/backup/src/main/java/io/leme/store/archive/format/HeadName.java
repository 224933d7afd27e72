package io.leme.store.archive.format;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Names the [Head] that the leader of `term` writes: `TIMELINE/heads/TERM.head`. The one of the
/// highest term counts, so a deposed leader can't set it back.
public record HeadName(Timeline timeline, long term) {
    private static final Pattern NAME = Pattern.compile(".*/0(\\d{18})\\.head");

    static String folder(Timeline timeline) {
        return timeline + "/heads/";
    }

    static Optional<HeadName> parse(Timeline timeline, String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new HeadName(timeline, Long.parseLong(parts.group(1))))
                .filter(head -> head.toString().equals(name));
    }

    /// The name in the bucket.
    @Override
    public String toString() {
        return folder(timeline) + String.format(Locale.ROOT, "%019d.head", term);
    }
}
