package io.leme.store.mvcc.txn;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import java.util.ArrayList;
import java.util.List;

/// Executes a range deletion, alone or as an operation of a transaction. Its memory has been
/// checked.
record DeleteRangeExecutor(KeyReader keys, Mutation mutation) {
    /// The result's revision is the new one as soon as the command has changed anything, here or in
    /// an earlier operation.
    Result.Deleted run(DeleteRange delete) {
        List<VersionedKeyValue> previous = new ArrayList<>();
        KeyInterval rest = delete.range();
        long deleted = 0;
        while (true) {
            DeletionPart part = DeletionPart.ofRange(keys, rest);
            part.versions.forEach((key, version) -> {
                if (delete.prevKv()
                        && mutation.mayReturn(MemoryLimit.ofRead(key, version.valueBytes()))) {
                    previous.add(version.toKeyValue(key));
                }
                mutation.delete(key, version);
            });
            deleted += part.versions.size();
            if (part.hasRoom() || rest.isSingle()) {
                return new Result.Deleted(mutation.revisionSoFar(), deleted, previous);
            }
            rest = new KeyInterval(part.lastKey(), rest.end());
        }
    }
}
