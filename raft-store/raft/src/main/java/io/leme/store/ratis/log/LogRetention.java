package io.leme.store.ratis.log;

import java.util.ArrayDeque;
import java.util.Deque;

/// Decides how much of the log is kept although the state is durable, so that a member that was
/// away for a short time needs no checkpoint.
///
/// It is a number of entries, but at most a number of bytes: an entry holds up to thousands of
/// commands, so a few thousand entries may be gigabytes, which a restart would read.
///
/// Used by the apply thread alone.
public final class LogRetention {
    /// Marks that divide `maxBytes`. There are up to two more of them.
    private static final int MARKS = 16;

    private final long maxEntries;
    private final long maxBytes;

    /// Sizes of the log at some entries, oldest first. The first one is the latest that has at
    /// least `maxBytes` after it.
    private final Deque<Mark> marks = new ArrayDeque<>();

    private long bytes;

    /// @param bytes sum of all entries up to and including `index`
    private record Mark(long index, long bytes) {}

    public LogRetention(long maxEntries, long maxBytes) {
        this.maxEntries = maxEntries;
        this.maxBytes = maxBytes;
    }

    /// Called when entry `index` was applied.
    public void add(long index, long entryBytes) {
        bytes += entryBytes;
        Mark last = marks.peekLast();
        long since = last == null ? bytes : bytes - last.bytes;
        if (since < maxBytes / MARKS) {
            return;
        }
        Mark passed = null;
        while (!marks.isEmpty() && bytes - marks.getFirst().bytes >= maxBytes) {
            passed = marks.removeFirst();
        }
        if (passed != null) {
            marks.addFirst(passed);
        }
        marks.addLast(new Mark(index, bytes));
    }

    /// The last entry that may be deleted.
    ///
    /// @param durable last entry whose effects are durable in the state
    /// @param applied last entry that was applied
    public long purgeable(long durable, long applied) {
        return Math.min(durable, Math.max(applied - maxEntries, beyondMaxBytes()));
    }

    /// The last entry that has the maximum of bytes after it; -1 if there is none.
    public long beyondMaxBytes() {
        Mark first = marks.peekFirst();
        return first != null && bytes - first.bytes >= maxBytes ? first.index : -1;
    }
}
