package io.leme.store.consensus;

/// A position in the log. Index -1 and term 0 stand for the position before the first entry.
public record LogPosition(long term, long index) {
    public static final LogPosition NONE = new LogPosition(0, -1);
}
