package io.leme.store.offline;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.SnapshotPublisher;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The status of a snapshot, with the same fields as `etcdutl snapshot status`.
///
/// @param hash a hash of the whole state, which is equal for two snapshots of the same state on any
///   member
/// @param revision revision of the last change
/// @param totalKeys number of keys at that revision
/// @param totalSizeBytes size of the file
public record SnapshotStatus(int hash, long revision, long totalKeys, long totalSizeBytes) {

    /// Verifies a snapshot and reads it completely, from a temporary directory.
    ///
    /// @param content reads the state from `file`
    public static SnapshotStatus of(
            SnapshotFile file, DataDirectoryBuilder.Source content, BackendFactory backends)
            throws IOException {
        try (var work = new WorkDirectory(Path.of(System.getProperty("java.io.tmpdir")))) {
            return of(file, content, backends, work.path());
        }
    }

    /// The same, from `temporary`, an empty directory that the caller deletes.
    public static SnapshotStatus of(
            SnapshotFile file,
            DataDirectoryBuilder.Source content,
            BackendFactory backends,
            Path temporary)
            throws IOException {
        content.fill(temporary);
        try (Backend state = backends.openVerified(temporary)) {
            StateFormat.check(state);
            StateHash hash = hash(state);
            return new SnapshotStatus(
                    (int) (hash.hash() >>> Integer.SIZE),
                    hash.revision(),
                    countKeys(state),
                    Files.size(file.path()));
        }
    }

    /// Formats the status as a line of text, or as JSON with etcd's field names.
    public String text(boolean json) {
        return json
                ? "{\"hash\":%d,\"revision\":%d,\"totalKey\":%d,\"totalSize\":%d}"
                        .formatted(
                                Integer.toUnsignedLong(hash), revision, totalKeys, totalSizeBytes)
                : "%x, %d, %d, %d B".formatted(hash, revision, totalKeys, totalSizeBytes);
    }

    /// Reads the whole state.
    static StateHash hash(Backend state) {
        var publisher = new SnapshotPublisher();
        publisher.publish(state.snapshot(), StatePosition.read(state), KeyCounter.of(state));
        try (ReadView view = publisher.open()) {
            return view.stateHash();
        } finally {
            publisher.close();
        }
    }

    private static long countKeys(Backend state) {
        long count = 0;
        try (Cursor live = state.cursor(Table.LIVE, Bytes.EMPTY, null)) {
            while (live.next()) {
                count++;
            }
        }
        return count;
    }
}
