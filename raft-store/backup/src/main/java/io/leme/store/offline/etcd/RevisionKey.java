package io.leme.store.offline.etcd;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.offline.BadSnapshotException;

/// A row key of etcd's bucket `key`: revision and sub revision, 8 bytes each with `_` between them,
/// and a `t` for a deletion.
record RevisionKey(long main, long sub, boolean deletion) {
    private static final int BYTES = 17;

    static RevisionKey of(Bytes row) throws BadSnapshotException {
        boolean isDeletion = row.length() == BYTES + 1 && row.at(BYTES) == 't';
        if ((row.length() != BYTES && !isDeletion) || row.at(Long.BYTES) != '_') {
            throw new BadSnapshotException("the database is damaged: invalid revision: " + row);
        }
        var input = new ByteInput(row);
        long main = input.fixed64();
        input.skip(1);
        return new RevisionKey(main, input.fixed64(), isDeletion);
    }
}
