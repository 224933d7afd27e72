package io.leme.store.apply;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.LogPosition;
import io.leme.store.lease.Lease;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.HistoryHold;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A state machine with the log that drives it: entries go in as bytes, as they come from Raft, and
/// are kept so that they can be replayed.
public final class StateUnderTest implements AutoCloseable {
    private final BackendFactory backends;
    private final List<byte[]> log = new ArrayList<>();
    private RecordingObserver observer = new RecordingObserver();
    private Applier applier;
    private long term = 1;

    public StateUnderTest(Path root, BackendFactory backends) {
        this.backends = backends;
        this.applier = new Applier(root, backends, observer);
    }

    public static Put put(String key, String value) {
        return put(key, value, 0);
    }

    public static Put put(String key, String value, long lease) {
        return new Put(Bytes.utf8(key), Bytes.utf8(value), lease, false, false, false);
    }

    public Applier applier() {
        return applier;
    }

    RecordingObserver observer() {
        return observer;
    }

    public void term(long next) {
        term = next;
    }

    /// Applies `commands` as one entry.
    public List<Result> apply(Command... commands) {
        return apply(new Envelope(7, log.size(), List.of(commands)));
    }

    /// Raises the format, so that revisions get stamps.
    public void useStamps() {
        apply(new RaiseFormat(StateFormat.STAMPS, List.of()));
    }

    /// Applies `commands` as one entry with a time, which counts after [#useStamps].
    public List<Result> applyAt(long timeMillis, CommandAuthor author, Command... commands) {
        return apply(
                new Envelope(
                        7,
                        log.size(),
                        timeMillis,
                        List.of(commands),
                        Collections.nCopies(commands.length, author)));
    }

    /// Applies `envelopes` as one entry.
    public List<Result> apply(Envelope first, Envelope... others) {
        var entry = new ArrayOutput(0);
        entry.raw(Bytes.wrap(EnvelopeCodec.encode(first)));
        for (Envelope other : others) {
            entry.raw(Bytes.wrap(EnvelopeCodec.encode(other)));
        }
        log.add(entry.toArray());
        int before = observer.results.size();
        try (HistoryHold hold = applier.hold()) {
            replay(log.size() - 1);
            return observer.results.subList(before, observer.results.size()).stream()
                    .map(result -> hold.complete(result, MemoryLimit.none()))
                    .toList();
        }
    }

    /// The last result as apply has returned it, with its deferred ranges.
    public Result lastResult() {
        return observer.results.getLast();
    }

    public List<RevisionEvents> revisions() {
        return observer.revisions;
    }

    public Result.Ranged range(Range range) {
        try (ReadView view = applier.open()) {
            return view.range(range);
        }
    }

    public Result.Ranged get(String key) {
        return range(Range.of(KeyInterval.single(Bytes.utf8(key))));
    }

    /// All rows of a table, in key order.
    public Map<Bytes, Bytes> rows(Table table) {
        Map<Bytes, Bytes> rows = new TreeMap<>();
        try (ReadView view = applier.open();
                Cursor cursor = view.rows().cursor(table, Bytes.EMPTY, null)) {
            while (cursor.next()) {
                rows.put(cursor.key(), Bytes.from(cursor.value()));
            }
        }
        return rows;
    }

    /// Closes as a stop does, and opens again.
    public void reopen(Path root) {
        applier.close();
        openAfterCrash(root);
    }

    /// Opens what lies in `root` and applies what the log holds above it.
    public void openAfterCrash(Path root) {
        observer = new RecordingObserver();
        applier = new Applier(root, backends, observer);
        for (int i = 0; i < log.size(); i++) {
            replay(i);
        }
    }

    private void replay(int index) {
        applier.apply(new LogPosition(term, index), ByteBuffer.wrap(log.get(index)));
    }

    @Override
    public void close() {
        applier.close();
    }

    public List<Lease> leases() {
        List<Lease> leases = new ArrayList<>();
        try (ReadView view = applier().open()) {
            new LeaseReader(view.rows()).forEach(leases::add);
        }
        return leases;
    }
}
