package io.leme.client.history;

import java.time.Instant;

/// Selects the revision for [History#locate].
///
/// @param value milliseconds since 1970, a revision or bytes, as `kind` says
public record Locator(Kind kind, long value) {
    /// What a revision is found by.
    public enum Kind {
        NEWEST,
        TIME,
        REVISION,
        HISTORY_BYTES
    }

    public static Locator newest() {
        return new Locator(Kind.NEWEST, 0);
    }

    /// The last revision written at or before this time.
    public static Locator time(Instant time) {
        return new Locator(Kind.TIME, time.toEpochMilli());
    }

    /// This revision. Fails like a range if it is compacted or in the future.
    public static Locator revision(long revision) {
        return new Locator(Kind.REVISION, revision);
    }

    /// The oldest revision with a stamp after which at most so many bytes of history were written.
    public static Locator historyBytes(long bytes) {
        return new Locator(Kind.HISTORY_BYTES, bytes);
    }
}
