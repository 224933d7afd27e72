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
import io.leme.store.mvcc.revision.OmittedEvents;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.mvcc.revision.RevisionWindow;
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
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Collects all changes of one command as one revision. The revision is used only if there is a
/// change.
///
/// A revision that outgrows [#MAX_MEMORY_BYTES] is written in parts, and its events are omitted.
/// Members may split it at different points, because the resulting rows are the same.
final class Mutation {
    static final long MAX_MEMORY_BYTES = 8 << 20;

    /// A key is in four rows, and in the undo rows of these.
    private static final int KEY_COPIES = 8;

    private final IndexedBatch rows;
    private final LatestVersionCache latest;
    private final KeyCounter counter;
    private final LeaseTable leases;
    private final RevisionWindow stored;
    private final long revision;
    private final boolean stamped;
    private final List<Event> events = new ArrayList<>(1);

    /// For each event the version that it has put; null for a deletion.
    private final List<@Nullable StoredVersion> versions = new ArrayList<>(1);

    private final Map<Bytes, StoredVersion> superseded = new HashMap<>(2);
    private long firstSub;
    private long heldBytes;
    private Predicate<Bytes> needsPrevious = _ -> true;
    private boolean lacksPrevious;

    /// Estimated memory of the changes that this member has not written yet. It may differ between
    /// members, so it must not decide whether a command is refused.
    private long memoryBytes;

    private long eventBytes;
    private @Nullable OmittedEvents omitted;

    /// The row of the revision's first event waits for the stamp, which counts the bytes of all.
    private @Nullable Function<@Nullable RevisionStamp, ByteSource> firstRow;

    private long maxResultBytes;
    private long resultBytes;

    /// @param stored the range of revisions whose events are stored and not compacted
    /// @param revision the revision of the changes: the current one plus 1
    Mutation(
            IndexedBatch rows,
            LatestVersionCache latest,
            KeyCounter counter,
            LeaseTable leases,
            RevisionWindow stored,
            long revision,
            boolean stamped) {
        this.stamped = stamped;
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
        return eventBytes == 0;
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

    /// Counts what a range has read against the [MemoryLimit] of the entry.
    void addRead(long bytes) {
        heldBytes += bytes;
    }

    /// Estimated memory of the changes that are not written yet.
    long memoryBytes() {
        return memoryBytes;
    }

    /// The sum of [RevisionStamp#bytesOf] over the events.
    long eventBytes() {
        return eventBytes;
    }

    void limitResult(long bytes) {
        maxResultBytes = bytes;
    }

    long freeResultBytes() {
        return maxResultBytes - resultBytes;
    }

    long resultBytes() {
        return resultBytes;
    }

    /// Reserves memory for key-values of the result. Without it the command runs all the same.
    boolean mayReturn(long bytes) {
        resultBytes += bytes;
        return hasWholeResult();
    }

    boolean hasWholeResult() {
        return resultBytes <= maxResultBytes;
    }

    /// Counts a stored value that a put writes again.
    void addCopied(Bytes value) {
        memoryBytes += value.length();
    }

    /// Adds the events to `target` and does not keep them, unless they are omitted already.
    void omitEvents(OmittedEvents target) {
        if (omitted == null) {
            omitted = target;
            needsPrevious = _ -> false;
        }
    }

    /// Writes the remaining rows of the events, and returns those for the watchers.
    RevisionEvents finish(@Nullable RevisionStamp stamp) {
        writeEvents();
        if (firstRow != null) {
            rows.append(Table.REVISIONS, EventRow.key(revision, 0), firstRow.apply(stamp));
        }
        return omitted == null
                ? new RevisionEvents(revision, events, lacksPrevious)
                : new RevisionEvents(revision, omitted);
    }

    private void writeEvents() {
        for (int i = 0; i < events.size(); i++) {
            Bytes key = events.get(i).kv().key();
            StoredVersion version = versions.get(i);
            if (firstSub + i == 0) {
                firstRow = stamp -> eventRow(key, version, stamp);
            } else {
                rows.append(
                        Table.REVISIONS,
                        EventRow.key(revision, firstSub + i),
                        eventRow(key, version, null));
            }
            if (version == null && stamped) {
                endLifetime(key);
            }
            if (omitted != null) {
                omitted.add(events.get(i));
            }
        }
    }

    private static ByteSource eventRow(
            Bytes key, @Nullable StoredVersion version, @Nullable RevisionStamp stamp) {
        return version == null ? EventRow.delete(key, stamp) : EventRow.put(key, version, stamp);
    }

    private void add(
            Event event, @Nullable StoredVersion version, @Nullable StoredVersion replaced) {
        events.add(event);
        versions.add(version);
        eventBytes += RevisionStamp.bytesOf(event);
        if (replaced != null && (!replaced.hasSeparateValue() || event.previous().isPresent())) {
            memoryBytes += replaced.valueBytes();
        }
        if (memoryBytes > MAX_MEMORY_BYTES) {
            omitEvents(new OmittedEvents());
            writeEvents();
            firstSub += events.size();
            events.clear();
            versions.clear();
            superseded.clear();
            memoryBytes = 0;
            rows.writePart();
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
        counter.spaces().changed(key, current, next, rows);
        moveLease(key, current == null ? 0 : current.lease(), lease);

        VersionedKeyValue kv = next.toKeyValue(key);

        boolean created = create == revision;
        add(new Event(Event.Kind.PUT, kv, created ? Optional.empty() : previous), next, current);
    }

    /// Deletes `key`, whose current version is `current`.
    void delete(Bytes key, StoredVersion current) {
        Optional<VersionedKeyValue> previous = previous(key, current);
        keepPast(key, current);
        rows.delete(Table.LIVE, key);
        latest.remove(key);
        counter.deleted(key);
        counter.spaces().changed(key, current, null, rows);
        moveLease(key, current.lease(), 0);

        memoryBytes += MemoryLimit.ofChange(key, (KEY_COPIES - 1) * key.length());
        VersionedKeyValue gone = new VersionedKeyValue(key, Bytes.EMPTY, 0, revision, 0, 0);
        add(new Event(Event.Kind.DELETE, gone, previous), null, current);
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
