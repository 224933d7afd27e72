package io.leme.store.mvcc.revision;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.command.Envelope;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import org.jspecify.annotations.Nullable;

/// The log entry and the revisions that the state has reached. Stored as one row, in the same batch
/// as the data.
///
/// @param appliedIndex index of the last applied log entry, -1 before the first
/// @param appliedTerm term of that entry, 0 before the first
/// @param revision revision of the last change; 1 on a fresh store, as in etcd
/// @param compactRevision revision of the last requested compaction, -1 before the first, as in
///   etcd
/// @param timeMillis time of the last applied entry, which no later [RevisionStamp] is below;
///   [Envelope#NO_TIME] before the first entry with a time. Without a time, the row ends before it.
/// @param historyBytes as in the latest [RevisionStamp]
public record StatePosition(
        long appliedIndex,
        long appliedTerm,
        long revision,
        long compactRevision,
        long timeMillis,
        long historyBytes) {
    public static final StatePosition FRESH = new StatePosition(-1, 0, 1, -1);

    /// The key of the row in [Table#META].
    public static final Bytes KEY = Bytes.utf8("position");

    public StatePosition {
        if (revision < 1 || compactRevision > revision) {
            throw new IllegalArgumentException(
                    "revision %d with compaction at %d".formatted(revision, compactRevision));
        }
    }

    /// Of a state without stamps.
    public StatePosition(long appliedIndex, long appliedTerm, long revision, long compactRevision) {
        this(appliedIndex, appliedTerm, revision, compactRevision, Envelope.NO_TIME, 0);
    }

    public StatePosition at(long index, long term) {
        return new StatePosition(index, term, revision, compactRevision, timeMillis, historyBytes);
    }

    public StatePosition withRevisions(long current, long compacted) {
        return new StatePosition(
                appliedIndex, appliedTerm, current, compacted, timeMillis, historyBytes);
    }

    public StatePosition withTime(long millis) {
        return new StatePosition(
                appliedIndex, appliedTerm, revision, compactRevision, millis, historyBytes);
    }

    public boolean hasTime() {
        return timeMillis != Envelope.NO_TIME;
    }

    public void writeTo(Batch batch) {
        var row = new ArrayOutput((hasTime() ? 6 : 4) * Long.BYTES);
        row.fixed64(appliedIndex);
        row.fixed64(appliedTerm);
        row.fixed64(revision);
        row.fixed64(compactRevision);
        if (hasTime()) {
            row.fixed64(timeMillis);
            row.fixed64(historyBytes);
        }
        batch.put(Table.META, KEY, row.toBytes());
    }

    /// Decodes the row; null stands for a fresh store.
    public static StatePosition of(@Nullable Bytes row) {
        if (row == null) {
            return FRESH;
        }
        var input = new ByteInput(row);
        boolean hasTime = row.length() > 4 * Long.BYTES;
        var position =
                new StatePosition(
                        input.fixed64(),
                        input.fixed64(),
                        input.fixed64(),
                        input.fixed64(),
                        hasTime ? input.fixed64() : Envelope.NO_TIME,
                        hasTime ? input.fixed64() : 0);
        input.end();
        return position;
    }

    /// The position of the state that `rows` reads.
    public static StatePosition read(Reader rows) {
        return of(rows.get(Table.META, KEY));
    }
}
