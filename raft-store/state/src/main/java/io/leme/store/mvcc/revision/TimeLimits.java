package io.leme.store.mvcc.revision;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The latest times that revisions can have, where the time of the state was set back. They correct
/// [RevisionStamp]s as those are read, because any number of them may be wrong.
///
/// Key `time-limits` of [Table#META], from format 4 on: pairs of a revision and the limit of all
/// revisions up to it, 8 bytes each. Both ascend.
public final class TimeLimits {
    private static final Bytes KEY = Bytes.utf8("time-limits");

    private final NavigableMap<Long, Long> limits = new TreeMap<>();

    public TimeLimits(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        var input = new ByteInput(row == null ? Bytes.EMPTY : row);
        while (input.hasMore()) {
            limits.put(input.fixed64(), input.fixed64());
        }
    }

    /// Limits all revisions of a state to its time.
    public static void add(IndexedBatch rows, StatePosition state) {
        NavigableMap<Long, Long> limits = new TimeLimits(rows).limits;
        limits.headMap(state.compactRevision()).clear();
        limits.values().removeIf(millis -> millis >= state.timeMillis());
        limits.putIfAbsent(state.revision(), state.timeMillis());
        var row = new ArrayOutput(2 * Long.BYTES * limits.size());
        limits.forEach((revision, millis) -> {
            row.fixed64(revision);
            row.fixed64(millis);
        });
        rows.put(Table.META, KEY, row.toBytes());
    }

    public RevisionStamp correct(RevisionStamp stored) {
        Map.Entry<Long, Long> limit = limits.ceilingEntry(stored.revision());
        return limit == null || stored.timeMillis() <= limit.getValue()
                ? stored
                : new RevisionStamp(
                        stored.revision(),
                        limit.getValue(),
                        stored.author(),
                        stored.historyBytes());
    }
}
