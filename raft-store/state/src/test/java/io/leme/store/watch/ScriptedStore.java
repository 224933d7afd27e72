package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.storage.Reader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// A store of which only revisions and history are real: what a watch hub looks at.
final class ScriptedStore implements ReadViewSource {
    private static final int MAX_SKIPPED_ROWS = 512;

    /// Counts the events that reads of history have visited.
    final AtomicInteger rows = new AtomicInteger();

    private final Map<Bytes, VersionedKeyValue> current = new HashMap<>();
    private List<RevisionEvents> history = List.of();
    private long revision = 1;
    private long compacted = -1;
    private Runnable afterOpen = () -> {};

    /// One change of one revision; deletes the key when there is no value.
    record Change(String key, Optional<String> value) {}

    /// Applies changes in one revision and returns its events.
    synchronized RevisionEvents commit(List<Change> changes) {
        revision++;
        List<Event> events = changes.stream().map(this::event).toList();
        RevisionEvents committed = new RevisionEvents(revision, events);
        List<RevisionEvents> longer = new ArrayList<>(history);
        longer.add(committed);
        history = List.copyOf(longer);
        return committed;
    }

    synchronized void clear() {
        current.clear();
        history = List.of();
        revision = 1;
        compacted = -1;
    }

    synchronized void compact(long below) {
        compacted = below;
    }

    private Event event(Change change) {
        Bytes key = Bytes.utf8(change.key);
        Optional<VersionedKeyValue> previous = Optional.ofNullable(current.get(key));
        if (change.value.isEmpty()) {
            current.remove(key);
            VersionedKeyValue gone = new VersionedKeyValue(key, Bytes.EMPTY, 0, revision, 0, 0);
            return new Event(Event.Kind.DELETE, gone, previous);
        }
        VersionedKeyValue put =
                new VersionedKeyValue(
                        key,
                        Bytes.utf8(change.value.get()),
                        previous.map(VersionedKeyValue::createRevision).orElse(revision),
                        revision,
                        previous.map(VersionedKeyValue::version).orElse(0L) + 1,
                        0);
        current.put(key, put);
        return new Event(Event.Kind.PUT, put, previous);
    }

    @Override
    public synchronized ReadView open() {
        var view = new Instant(history, revision, compacted, rows);
        afterOpen.run();
        afterOpen = () -> {};
        return view;
    }

    synchronized void afterNextOpen(Runnable action) {
        afterOpen = action;
    }

    private record Instant(
            List<RevisionEvents> all, long revision, long compactRevision, AtomicInteger visited)
            implements ReadView {
        @Override
        public History history(
                Predicate<Bytes> keys, long from, long to, int maxRevisions, boolean withPrevious) {
            if (from < compactRevision) {
                throw new StoreErrorException(StoreError.COMPACTED);
            }
            List<RevisionEvents> found = new ArrayList<>();
            int skipped = 0;
            for (RevisionEvents committed : all) {
                if (committed.revision() < from || committed.revision() > to) {
                    continue;
                }
                List<Event> events =
                        committed.events().stream()
                                .filter(event -> keys.test(event.kv().key()))
                                .toList();
                visited.addAndGet(committed.events().size());
                skipped += committed.events().size() - events.size();
                if (!events.isEmpty()) {
                    found.add(new RevisionEvents(committed.revision(), events));
                }
                if (found.size() == maxRevisions || skipped >= MAX_SKIPPED_ROWS) {
                    return new History(found, committed.revision());
                }
            }
            return new History(found, to);
        }

        @Override
        public Result.Ranged range(Range range, KeySink sink) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ReadView inMemory() {
            return this;
        }

        @Override
        public Result.Ranged page(Range range, KeySink sink) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Result.Ranged range(Range range) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Result.TxnDone readOnly(Transaction txn) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<Bytes> value(Bytes key) {
            return Optional.empty();
        }

        @Override
        public List<Bytes> leaseKeys(long lease) {
            return List.of();
        }

        @Override
        public int hashKv(long revision) {
            throw new UnsupportedOperationException();
        }

        @Override
        public StateHash stateHash() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Reader rows() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
