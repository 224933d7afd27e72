package io.leme.store.watch;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Records which keys have changed in blocks of revisions where a read has skipped many events, so
/// that later reads skip the blocks without matching keys. Reads fill the index, so it costs writes
/// nothing. Above its size limit it evicts the oldest blocks.
///
/// Threads: one [HistoryRead] at a time.
final class HistoryIndex {
    private final NavigableMap<Long, Block> byLast = new TreeMap<>();
    private final long maxBytes;
    private long bytes;

    /// The keys of all events from revision `first` to `last`.
    record Block(long first, long last, KeySummary keys) {}

    HistoryIndex(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Returns the block that contains `revision`, or else the next one.
    @Nullable Block atOrAfter(long revision) {
        Map.Entry<Long, Block> entry = byLast.ceilingEntry(revision);
        return entry == null ? null : entry.getValue();
    }

    /// Adds a block that overlaps no other.
    void add(Block block) {
        byLast.put(block.last, block);
        bytes += block.keys.bytes();
        while (bytes > maxBytes) {
            removeOldest();
        }
    }

    void removeBefore(long revision) {
        while (!byLast.isEmpty() && byLast.firstKey() < revision) {
            removeOldest();
        }
    }

    private void removeOldest() {
        bytes -= byLast.pollFirstEntry().getValue().keys.bytes();
    }
}
