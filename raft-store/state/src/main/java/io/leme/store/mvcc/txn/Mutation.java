package io.leme.store.mvcc.txn;

import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.mvcc.revision.Stamp;
import io.leme.store.mvcc.revision.StoredValue;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.mvcc.revision.ValueTable;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Collects all changes of one command as one revision. The revision is used only if there is a
/// change.
final class Mutation {
    private final IndexedBatch rows;
    private final LatestVersionCache latest;
    private final KeyCounter counter;
    private final LeaseTable leases;
    private final RevisionWindow stored;
    private final long revision;
    private final List<Event> events = new ArrayList<>(1);

    /// For each event the version that it has put; null for a deletion.
    private final List<@Nullable StoredVersion> versions = new ArrayList<>(1);

    private final Map<Bytes, StoredVersion> superseded = new HashMap<>(2);
    private long firstSub;
    private long heldBytes;
    private Predicate<Bytes> needsPrevious = _ -> true;
    private boolean lacksPrevious;

    /// @param stored the range of revisions whose events are stored and not compacted
    /// @param revision the revision of the changes: the current one plus 1
    Mutation(
            IndexedBatch rows,
            LatestVersionCache latest,
            KeyCounter counter,
            LeaseTable leases,
            RevisionWindow stored,
            long revision) {
        this.rows = rows;
        this.latest = latest;
        this.counter = counter;
        this.leases = leases;
        this.stored = stored;
        this.revision = revision;
    }

    /// Continues a revision of which earlier batches have written `sub` events.
    void continueAt(long sub) {
        firstSub = sub;
    }

    /// The number of events of the revision so far.
    long nextSub() {
        return firstSub + events.size();
    }

    boolean isEmpty() {
        return events.isEmpty();
    }

    long revision() {
        return revision;
    }

    /// The current revision as seen by reads inside the command: [#revision] as soon as anything
    /// has changed.
    long revisionSoFar() {
        return nextSub() == 0 ? revision - 1 : revision;
    }

    /// The version of `key` before this command, if the command has changed the key; otherwise
    /// null.
    @Nullable StoredVersion before(Bytes key) {
        StoredVersion known = superseded.get(key);
        return known == null && firstSub > 0
                ? new KeyReader(rows).superseded(key, revision)
                : known;
    }

    /// Estimated memory of the superseded versions, and of those that were read.
    long heldBytes() {
        return heldBytes;
    }

    /// Accounts for the key-values in the command's result: like the changes, they stay in memory
    /// until the entry is written.
    void addResult(List<VersionedKeyValue> kvs) {
        for (VersionedKeyValue kv : kvs) {
            heldBytes += MemoryLimit.ofRead(kv.key(), kv.value().length());
        }
    }

    RevisionEvents events() {
        return new RevisionEvents(revision, events, lacksPrevious);
    }

    /// Writes the rows of the events. They wait for the end of the command, because the stamp in
    /// the first one counts the bytes of all.
    void writeEvents(@Nullable Stamp stamp) {
        for (int sub = 0; sub < events.size(); sub++) {
            Bytes key = events.get(sub).kv().key();
            StoredVersion version = versions.get(sub);
            Stamp inRow = firstSub + sub == 0 ? stamp : null;
            rows.append(
                    Table.REVISIONS,
                    EventRow.key(revision, firstSub + sub),
                    version == null
                            ? EventRow.delete(key, inRow)
                            : EventRow.put(key, version, inRow));
            if (version == null && stamp != null) {
                endLifetime(key);
            }
        }
    }

    /// A key that this revision has created was never visible, and has no lifetime.
    private void endLifetime(Bytes key) {
        StoredVersion last = before(key);

        if (last != null) {
            LifetimeRow.append(rows, key, last.create(), revision);
        }
    }

    /// Omits an event's previous value if it would take a read and the key is not `wanted`.
    void readPreviousValuesOf(Predicate<Bytes> wanted) {
        needsPrevious = wanted;
    }

    /// The current version of `key`, for a caller that does not need its value.
    @Nullable StoredVersion toReplace(Bytes key) {
        return needsPrevious.test(key)
                ? latest.get(key, rows)
                : latest.getLazily(key, rows, stored);
    }

    /// Puts `key`. `current` is its current version, or null if the key does not exist.
    void put(Bytes key, Bytes value, long lease, @Nullable StoredVersion current) {
        long create = current == null ? revision : current.create();
        long version = current == null ? 1 : current.version() + 1;
        long sub = firstSub + events.size();
        StoredValue storedValue = ValueTable.store(rows, revision, sub, value);
        var next = new StoredVersion(revision, sub, create, version, lease, storedValue);

        Optional<VersionedKeyValue> previous = previous(key, current);
        if (current == null) {
            counter.created(key);
        } else {
            keepPast(key, current);
        }
        ByteSource row = next.toSharedRow();
        rows.put(Table.LIVE, key, row);
        latest.put(key, row);
        counter.sizes().written(key, value.length());
        moveLease(key, current == null ? 0 : current.lease(), lease);

        VersionedKeyValue kv = next.toKeyValue(key);
        versions.add(next);
        boolean created = create == revision;
        events.add(new Event(Event.Kind.PUT, kv, created ? Optional.empty() : previous));
    }

    /// Deletes `key`, whose current version is `current`.
    void delete(Bytes key, StoredVersion current) {
        Optional<VersionedKeyValue> previous = previous(key, current);
        keepPast(key, current);
        rows.delete(Table.LIVE, key);
        latest.remove(key);
        counter.deleted(key);
        moveLease(key, current.lease(), 0);

        versions.add(null);
        VersionedKeyValue gone = new VersionedKeyValue(key, Bytes.EMPTY, 0, revision, 0, 0);
        events.add(new Event(Event.Kind.DELETE, gone, previous));
    }

    /// The key-value at the previous revision. It differs from `current` if an earlier operation of
    /// the same command has changed the key.
    private Optional<VersionedKeyValue> previous(Bytes key, @Nullable StoredVersion current) {
        boolean untouched = current != null && current.mod() < revision;
        StoredVersion before = untouched ? current : before(key);
        if (before != null && !before.hasInlineValue() && !needsPrevious.test(key)) {
            lacksPrevious = true;
            return Optional.empty();
        }
        return before == null ? Optional.empty() : Optional.of(before.toKeyValue(key));
    }

    /// Stores a superseded version. A version that was created and replaced within the same
    /// revision was never visible and is dropped.
    private void keepPast(Bytes key, StoredVersion current) {
        ValueTable.release(rows, current, revision);
        if (current.mod() < revision) {
            superseded.put(key, current);
            heldBytes += MemoryLimit.ofChange(key, current.valueBytes());
            Bytes row = PastRow.of(current, isEventStored(current));
            rows.put(Table.PAST, new PastKey(key, revision).toRow(), row);
        }
    }

    /// Events of the entry that is being applied cannot be read before it is written, and those
    /// below the compact revision may already be removed.
    private boolean isEventStored(StoredVersion version) {
        return stored.contains(version.mod());
    }

    private void moveLease(Bytes key, long from, long to) {
        if (from == to) {
            return;
        }
        if (from != 0) {
            leases.detach(from, key);
        }
        if (to != 0) {
            leases.attach(to, key);
        }
    }
}
