package io.leme.store.offline.etcd;

import io.leme.common.protobuf.RawProtobuf;
import io.leme.store.auth.AuthState;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.lease.Lease;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.offline.BadSnapshotException;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.bolt.BoltBucket;
import io.leme.store.offline.bolt.BoltFile;
import io.leme.wire.kv.KeyValue;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads a database of etcd. Belongs to the thread that has opened it.
public final class EtcdContent {
    private static final int LEASE_TTL = 2;
    private static final int LEASE_REMAINING = 3;

    private final BoltBucket root;
    private long revision = StatePosition.FRESH.revision();
    private long bumpRevision;

    /// @param revision the last one, or 1 if there is none
    /// @param bumpRevision of the empty row that etcd keeps after a restore with a bump, or 0
    public record End(long revision, long bumpRevision) {}

    EtcdContent(BoltBucket root) {
        this.root = root;
    }

    /// Verifies the checksum, and maps the file for as long as `arena` is open.
    public static EtcdContent of(SnapshotFile file, Arena arena) throws IOException {
        return new EtcdContent(BoltFile.map(file.path(), file.verify(), arena).root());
    }

    public AuthState auth() throws IOException {
        return AuthBucketReader.read(root);
    }

    /// Includes a compaction that was only scheduled, because etcd finishes it at its next start.
    public long compactRevision() throws IOException {
        Map<Bytes, Bytes> meta = EtcdDatabase.rows(root, EtcdDatabase.META);
        return Math.max(
                revisionIn(meta.get(EtcdDatabase.SCHEDULED_COMPACTION)),
                revisionIn(meta.get(EtcdDatabase.FINISHED_COMPACTION)));
    }

    /// Whether there are rows that a compaction has yet to remove.
    public boolean isCompacting() throws IOException {
        return compactRevision()
                > revisionIn(
                        EtcdDatabase.rows(root, EtcdDatabase.META)
                                .get(EtcdDatabase.FINISHED_COMPACTION));
    }

    private static long revisionIn(@Nullable Bytes row) throws IOException {
        return row == null ? StatePosition.FRESH.compactRevision() : RevisionKey.of(row).main();
    }

    public void forEachLease(Consumer<Lease> visitor) throws IOException {
        EtcdDatabase.forEach(
                root, EtcdDatabase.LEASES, (key, row) -> visitor.accept(lease(key, row)));
    }

    /// A lease is a protobuf message with id (1), granted seconds (2) and, if etcd checkpoints
    /// leases, remaining seconds (3).
    private static Lease lease(Bytes key, Bytes row) throws IOException {
        var fields = RawProtobuf.parse(row.unsafeArray());
        long id = new ByteInput(key).fixed64();
        return new Lease(id, fields.integer(LEASE_TTL), fields.integer(LEASE_REMAINING));
    }

    /// Visits all versions of all keys, in the order of their revisions.
    public End forEachVersion(Consumer<KeyVersion> visitor) throws IOException {
        EtcdDatabase.forEach(
                root, EtcdDatabase.KEYS, (key, row) -> visit(RevisionKey.of(key), row, visitor));
        return new End(Math.max(revision, compactRevision()), bumpRevision);
    }

    private void visit(RevisionKey at, Bytes row, Consumer<KeyVersion> visitor) throws IOException {
        revision = Math.max(revision, at.main());
        KeyValue kv = KeyValue.parseFrom(row.toArray());
        if (kv.getKey().isEmpty()) {
            bumpRevision = at.deletion() ? 0 : at.main();
        } else if (at.deletion()) {
            visitor.accept(
                    KeyVersion.deletion(AuthBucketReader.bytes(kv.getKey()), at.main(), at.sub()));
        } else if (kv.getModRevision() == at.main() && at.main() > 0) {
            visitor.accept(new KeyVersion(convert(kv), at.sub(), false));
        } else {
            throw new BadSnapshotException(
                    "the database is damaged: the row of revision %d has the revision %d"
                            .formatted(at.main(), kv.getModRevision()));
        }
    }

    public static VersionedKeyValue convert(KeyValue kv) {
        return new VersionedKeyValue(
                AuthBucketReader.bytes(kv.getKey()),
                AuthBucketReader.bytes(kv.getValue()),
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }
}
