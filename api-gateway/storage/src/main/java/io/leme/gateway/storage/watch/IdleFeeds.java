package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.ChangeFeed;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongSupplier;

/// The few feeds that stay open between two reads, because a new one costs the store what it reads
/// ahead.
///
/// Threads: any.
final class IdleFeeds {
    private static final int MAX_FEEDS = 4;

    /// So many revisions are cheaper to skip than to open a feed.
    private static final int MAX_SKIPPED_REVISIONS = 256;

    private final Queue<Idle> idle = new ArrayDeque<>();
    private final LongSupplier nanoTime;
    private boolean closed;

    /// @param position the last revision that was read from it
    private record Idle(ChangeHistory history, long position, ChangeFeed feed, long nanos) {}

    IdleFeeds(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /// Takes the nearest feed of a type that has not passed a revision.
    synchronized Optional<ChangeFeed> take(ChangeHistory history, long after) {
        Optional<Idle> nearest =
                idle.stream()
                        .filter(each -> each.history.equals(history) && each.position <= after)
                        .filter(each -> after - each.position <= MAX_SKIPPED_REVISIONS)
                        .max(Comparator.comparingLong(Idle::position));
        nearest.ifPresent(idle::remove);
        return nearest.map(Idle::feed);
    }

    synchronized void put(ChangeHistory history, long position, ChangeFeed feed) {
        idle.add(new Idle(history, position, feed, nanoTime.getAsLong()));
        if (idle.size() > MAX_FEEDS || closed) {
            idle.remove().feed.close();
        }
    }

    synchronized void closeBefore(long nanos) {
        while (!idle.isEmpty() && idle.element().nanos - nanos <= 0) {
            idle.remove().feed.close();
        }
    }

    synchronized void close() {
        closed = true;
        closeBefore(nanoTime.getAsLong());
    }
}
