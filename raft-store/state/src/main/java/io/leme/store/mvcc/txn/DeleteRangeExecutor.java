package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Executes a range deletion, alone or as an operation of a transaction. Its memory has been
/// checked.
record DeleteRangeExecutor(KeyReader keys, Mutation mutation) {
    /// The result's revision is the new one as soon as the command has changed anything, here or in
    /// an earlier operation.
    Result.Deleted run(DeleteRange delete) {
        Map<Bytes, StoredVersion> toDelete = toDelete(delete.range());
        toDelete.forEach(mutation::delete);

        List<VersionedKeyValue> previous = new ArrayList<>();
        if (delete.prevKv()) {
            toDelete.forEach((key, version) -> previous.add(version.toKeyValue(key)));
        }
        return new Result.Deleted(mutation.revisionSoFar(), toDelete.size(), previous);
    }

    /// Reads all versions before the first deletion, because a table must not change under an open
    /// cursor.
    private Map<Bytes, StoredVersion> toDelete(KeyInterval range) {
        Map<Bytes, StoredVersion> toDelete = new TreeMap<>();
        if (range.isSingle()) {
            StoredVersion version = keys.latest(range.from());
            if (version != null) {
                toDelete.put(range.from(), version);
            }
        } else if (!range.isEmpty()) {
            try (KeyCursor cursor = keys.latest(range)) {
                while (cursor.next()) {
                    toDelete.put(cursor.key(), cursor.version());
                }
            }
        }
        return toDelete;
    }
}
