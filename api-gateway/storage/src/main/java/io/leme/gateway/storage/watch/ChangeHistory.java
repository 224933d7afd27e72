package io.leme.gateway.storage.watch;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The changes of one type that are in memory: the recent ones, and older ones that [CatchUp] has
/// read back from the store.
///
/// An entry is found by the revision before it, and says that nothing changed in between. So
/// entries from both sources form one chain, and a reader sees where the chain has a gap.
///
/// Threads: any. Readers take no lock.
public final class ChangeHistory {
    private final ConcurrentSkipListMap<Long, Entry> entries = new ConcurrentSkipListMap<>();
    private final ArrayDeque<Recent> recent = new ArrayDeque<>();
    private final AtomicLong bytesOfAllTypes;
    private final AtomicLong bytes = new AtomicLong();
    private long droppedBytes;

    /// The end of the chain.
    private volatile long last;

    private volatile long revision;

    /// The store can't supply the changes after a revision below this one.
    private volatile long oldest;

    /// The changes of the first revision with any after another one.
    ///
    /// @param changes empty if there are none up to `revision`
    /// @param fromStore whether [CatchUp] accounts for it
    record Entry(long revision, List<ObjectChange> changes, boolean fromStore) {}

    private record Recent(long after, long bytes, long nanos) {}

    public ChangeHistory(AtomicLong bytesOfAllTypes) {
        this.bytesOfAllTypes = bytesOfAllTypes;
    }

    /// Every change up to this revision has been offered to the watches; 0 before the first list.
    public long revision() {
        return revision;
    }

    /// The memory of the recent changes.
    public long bytes() {
        return bytes.get();
    }

    /// The bytes of all changes so far.
    public synchronized long position() {
        return droppedBytes + bytes();
    }

    /// The bytes of the changes after a [#position] that have been dropped.
    public synchronized long droppedAfter(long position) {
        return Math.max(0, droppedBytes - position);
    }

    /// Counts objects that a new list has replaced like dropped changes.
    public synchronized void countReplaced(long replacedBytes) {
        droppedBytes += replacedBytes;
    }

    public synchronized void dropBefore(long nanos) {
        while (!recent.isEmpty() && recent.element().nanos - nanos < 0) {
            dropOldest();
        }
    }

    public synchronized void shrinkBy(long fewerBytes) {
        long target = bytes() - fewerBytes;
        while (!recent.isEmpty() && bytes() > target) {
            dropOldest();
        }
    }

    public synchronized void shrinkTo(int revisions) {
        while (recent.size() > revisions) {
            dropOldest();
        }
    }

    /// Null in a gap, and at the end.
    @Nullable Entry after(long position) {
        Map.Entry<Long, Entry> found = entries.floorEntry(position);
        return found == null || found.getValue().revision <= position ? null : found.getValue();
    }

    long last() {
        return last;
    }

    /// The revision before the recent changes.
    synchronized long start() {
        return recent.isEmpty() ? last : recent.element().after;
    }

    /// @param changes all of one revision
    synchronized Entry append(List<ObjectChange> changes, long nanos) {
        var entry = new Entry(changes.getFirst().revision(), changes, false);
        long added = 0;
        for (ObjectChange change : changes) {
            added += change.bytes();
        }
        entries.put(last, entry);
        recent.add(new Recent(last, added, nanos));
        count(added);
        last = entry.revision;
        return entry;
    }

    void advance(long reached) {
        revision = reached;
    }

    /// Leaves a gap up to a revision, which the store has to fill.
    synchronized void skipTo(long reached) {
        last = reached;
    }

    /// Clears the history; earlier revisions count as expired.
    synchronized void restartAt(long reached) {
        shrinkTo(0);
        entries.clear();
        last = reached;
        oldest = reached;
        revision = reached;
    }

    void addFromStore(long after, long reached, List<ObjectChange> changes) {
        entries.putIfAbsent(after, new Entry(reached, changes, true));
    }

    /// Drops what was added from the store between two revisions.
    void dropFromStore(long after, long reached) {
        entries.subMap(after, reached)
                .forEach((key, entry) -> {
                    if (entry.fromStore) {
                        entries.remove(key, entry);
                    }
                });
    }

    /// Whether the store is known to lack the changes after a revision.
    boolean isExpired(long position) {
        return position < oldest;
    }

    synchronized void expire(long position) {
        oldest = Math.max(oldest, position + 1);
    }

    private void dropOldest() {
        Recent dropped = recent.remove();
        entries.remove(dropped.after);
        count(-dropped.bytes);
        droppedBytes += dropped.bytes;
    }

    private void count(long added) {
        bytes.addAndGet(added);
        bytesOfAllTypes.addAndGet(added);
    }
}
