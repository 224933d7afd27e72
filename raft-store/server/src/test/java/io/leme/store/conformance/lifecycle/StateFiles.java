package io.leme.store.conformance.lifecycle;

import io.leme.store.base.Bytes;
import io.leme.store.conformance.process.Member;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.StateDirectory;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.nio.file.Path;

/// The state of a member that does not run, as files.
final class StateFiles {
    private StateFiles() {}

    /// Leaves the state as a version would that lays out its rows in another way.
    static void markAsFormat(Member member, int format) {
        Path state = new StateDirectory(member.directory().resolve("state")).current();
        try (Backend rows = RocksBackend.open(state)) {
            Batch batch = rows.newBatch();
            batch.put(Table.META, Bytes.utf8("format"), Bytes.wrap(new byte[] {(byte) format}));
            rows.write(batch);
            rows.flush();
        }
    }
}
