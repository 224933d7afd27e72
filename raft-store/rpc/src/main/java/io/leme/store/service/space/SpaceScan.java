package io.leme.store.service.space;

import io.leme.common.top.Amount;
import io.leme.common.top.HeavyHitters;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.SpaceUsage;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One pass over the present keys with a prefix, and then over the history. Each step reads another
/// view, so the result is not that of one revision.
///
/// Of a long history, evenly spaced runs of revisions are read, and stand for those between them.
///
/// Threads: one at a time.
final class SpaceScan {
    private static final int PREFIXES = 512;

    /// A result is outdated when the bytes written since exceed this fraction of its total.
    private static final double OUTDATING_GROWTH = 0.1;

    private final KeyGrouping grouping;
    private final Limits limits;
    private final HeavyHitters<String> live = new HeavyHitters<>(PREFIXES);
    private final HeavyHitters<String> history = new HeavyHitters<>(PREFIXES);
    private final StatePosition start;
    private final long lastRevision;

    /// One in this many runs of revisions is read.
    private final long stride;

    private @Nullable Bytes nextKey;
    private long runStart;
    private Bytes nextEvent;
    private long readBytes;
    private boolean cut;

    /// A row costs its bytes and [#ROW_BYTES].
    ///
    /// @param stepBytes the cost after which a step ends
    /// @param tableBytes the cost after which the scan of one table is given up
    /// @param revisions about the most that are read
    /// @param runRevisions how many are read together
    record Limits(long stepBytes, long tableBytes, long revisions, long runRevisions) {
        static final int ROW_BYTES = 1024;
        static final Limits STANDARD = new Limits(2 << 20, 8L << 30, 20_000, 100);
    }

    SpaceScan(KeyGrouping grouping, ReadView view, Limits limits) {
        this.grouping = grouping;
        this.limits = limits;
        this.nextKey = Bytes.wrap(KeyGrouping.bytes(grouping.prefix()));
        this.start = StatePosition.read(view.rows());
        this.lastRevision = view.revision();
        this.runStart = Math.max(view.compactRevision(), 1) + 1;
        this.nextEvent = EventRow.firstOf(runStart);
        this.stride = Math.max(1, Math.ceilDiv(lastRevision - runStart + 1, limits.revisions));
    }

    boolean isDone() {
        return nextKey == null && runStart > lastRevision;
    }

    /// Whether the store was compacted, or much was written, since this scan began. Always true in
    /// a store without stamps, which does not count the bytes that are written.
    boolean isOutdatedIn(ReadView view) {
        StatePosition now = StatePosition.read(view.rows());
        double foundBytes = live.total().bytes() + history.total().bytes();
        return !start.hasTime()
                || now.compactRevision() != start.compactRevision()
                || now.historyBytes() - start.historyBytes() > OUTDATING_GROWTH * foundBytes;
    }

    void step(Reader rows) {
        if (nextKey != null) {
            nextKey = readKeys(rows, nextKey);
            if (nextKey == null || giveUp()) {
                nextKey = null;
                readBytes = 0;
            }
        } else if (!isDone()) {
            readRun(rows);
            if (!isDone() && giveUp()) {
                runStart = lastRevision + 1;
            }
        }
    }

    private boolean giveUp() {
        boolean exhausted = readBytes >= limits.tableBytes;
        cut |= exhausted;
        return exhausted;
    }

    /// Returns where to go on; null at the end.
    private @Nullable Bytes readKeys(Reader rows, Bytes from) {
        Bytes prefix = Bytes.wrap(KeyGrouping.bytes(grouping.prefix()));
        long stepEnd = readBytes + limits.stepBytes;
        try (Cursor cursor =
                rows.scan(
                        Table.LIVE, from, KeyInterval.ofPrefix(prefix).upperBound().orElse(null))) {
            while (cursor.next()) {
                Bytes key = cursor.key();
                if (readBytes >= stepEnd) {
                    return key;
                }
                ByteBuffer row = cursor.value();
                readBytes += Limits.ROW_BYTES + key.length() + row.remaining();
                add(live, key, StoredVersion.of(row, rows).valueBytes(), 1);
            }
        }
        return null;
    }

    private void readRun(Reader rows) {
        long remaining = lastRevision + 1 - runStart;
        long covered = Math.min(stride * limits.runRevisions, remaining);
        // The last run may be shorter.
        long read = Math.ceilDiv(covered, stride);
        long stepEnd = readBytes + limits.stepBytes;
        try (Cursor cursor =
                rows.scan(Table.REVISIONS, nextEvent, EventRow.firstOf(runStart + read))) {
            while (cursor.next()) {
                if (readBytes >= stepEnd) {
                    nextEvent = cursor.key();
                    return;
                }
                ByteBuffer row = cursor.value();
                readBytes += Limits.ROW_BYTES + row.remaining();
                int valueBytes = EventRow.version(cursor.key(), row, rows).valueBytes();
                add(history, EventRow.keyOf(row), valueBytes, stride);
            }
        }
        runStart += covered;
        nextEvent = EventRow.firstOf(runStart);
    }

    private void add(HeavyHitters<String> sketch, Bytes key, int valueBytes, long weight) {
        grouping.groupOf(KeyGrouping.key(key.unsafeArray()))
                .ifPresent(
                        group -> sketch.add(group, weight, weight * (key.length() + valueBytes)));
    }

    /// What was found so far.
    SpaceUsage usage(Instant now) {
        Map<String, SpaceUsage.Size> prefixes = new HashMap<>();
        live.amounts().forEach((prefix, keys) -> prefixes.put(prefix, size(keys, Amount.ZERO)));
        history.amounts()
                .forEach((prefix, events) ->
                        prefixes.merge(prefix, size(Amount.ZERO, events), SpaceUsage.Size::plus));
        var summary =
                new SpaceUsage.Summary(
                        size(live.total(), history.total()),
                        (long) Math.max(live.error().bytes(), history.error().bytes()));
        return new SpaceUsage(prefixes, Optional.of(summary), now, isDone() && !cut, stride > 1);
    }

    private static SpaceUsage.Size size(Amount keys, Amount events) {
        return new SpaceUsage.Size((long) keys.count(), (long) keys.bytes(), (long) events.bytes());
    }
}
