package io.leme.store.mvcc;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.mvcc.revision.TimeLimits;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds the [RevisionStamp]s of the revisions that a view keeps: from its compact revision to its
/// current one. A search reads about as many rows as the number of these revisions has bits.
///
/// Revisions from before format 3 have no stamp, and neither have the numbers that a restore has
/// skipped. Valid while the view is open.
public final class Stamps {
    private final Reader rows;
    private final TimeLimits limits;
    private final long lowest;
    private final long highest;

    /// A revision that has events.
    private record Revision(long number, @Nullable RevisionStamp stamp) {}

    public Stamps(ReadView view) {
        this.rows = view.rows();
        this.limits = new TimeLimits(rows);
        this.lowest = Math.max(1, view.compactRevision());
        this.highest = view.revision();
    }

    /// Empty if the revision has no stamp, is compacted, or is in the future.
    public Optional<RevisionStamp> of(long revision) {
        if (revision < lowest || revision > highest) {
            return Optional.empty();
        }
        Bytes row = rows.get(Table.REVISIONS, EventRow.firstOf(revision));
        return row == null ? Optional.empty() : of(revision, row.toBuffer());
    }

    /// The stamp in the row of a revision's first event.
    public Optional<RevisionStamp> of(long revision, ByteBuffer firstEvent) {
        return Optional.ofNullable(EventRow.stampOf(revision, firstEvent)).map(limits::correct);
    }

    /// Empty if no kept revision has a stamp.
    public Optional<RevisionStamp> oldest() {
        return of(lowest)
                .or(() -> {
                    Revision lastWithout = last(_ -> false);
                    return stampOf(
                            firstFrom(lastWithout == null ? lowest : lastWithout.number + 1));
                });
    }

    /// Empty if no kept revision has a stamp.
    public Optional<RevisionStamp> newest() {
        return of(highest).or(() -> stampOf(last(_ -> true)));
    }

    /// The revision that was current at a time: the last one that is not later. Empty if the time
    /// is before that of [#oldest].
    public Optional<RevisionStamp> atTime(long timeMillis) {
        return stampOf(last(stamp -> stamp.timeMillis() <= timeMillis));
    }

    /// The first revision that is later than a time.
    public Optional<RevisionStamp> afterTime(long timeMillis) {
        Revision before = last(stamp -> stamp.timeMillis() <= timeMillis);
        return stampOf(firstFrom(before == null ? lowest : before.number + 1));
    }

    /// The last revision whose [RevisionStamp#historyBytes] are at most `historyBytes`. Empty if
    /// [#oldest] has more.
    public Optional<RevisionStamp> atHistoryBytes(long historyBytes) {
        return stampOf(last(stamp -> stamp.historyBytes() <= historyBytes));
    }

    /// The last revision that has no stamp, or one that is `early`. All revisions without a stamp
    /// are before those with one, and `early` must not hold again once it has failed.
    private @Nullable Revision last(Predicate<RevisionStamp> early) {
        Revision found = null;
        long low = lowest;
        long high = highest;
        while (low <= high) {
            long middle = (low + high) >>> 1;
            Revision next = firstFrom(middle);
            if (next != null && (next.stamp == null || early.test(next.stamp))) {
                found = next;
                low = next.number + 1;
            } else {
                high = middle - 1;
            }
        }
        return found;
    }

    /// Needs a cursor, which costs more than a lookup, only where numbers were skipped.
    private @Nullable Revision firstFrom(long revision) {
        Bytes from = EventRow.firstOf(revision);
        Bytes row = rows.get(Table.REVISIONS, from);
        if (row != null) {
            return revision(revision, row.toBuffer());
        }
        try (Cursor events = rows.cursor(Table.REVISIONS, from, null)) {
            return events.next()
                    ? revision(EventRow.revisionOf(events.key()), events.value())
                    : null;
        }
    }

    private static Optional<RevisionStamp> stampOf(@Nullable Revision revision) {
        return Optional.ofNullable(revision == null ? null : revision.stamp);
    }

    private Revision revision(long number, ByteBuffer firstEvent) {
        return new Revision(number, of(number, firstEvent).orElse(null));
    }
}
