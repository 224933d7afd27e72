package io.leme.store.offline.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import io.leme.store.apply.AlarmTable;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.base.Ticker;
import io.leme.store.command.Alarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.lease.Lease;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.offline.BadSnapshotException;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.bolt.BoltFile;
import io.leme.store.offline.bolt.Bucket;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts a database of etcd to a state of this store.
public final class EtcdSnapshot implements DataDirectoryBuilder.Source {
    private static final int LEASE_TTL = 2;
    private static final int LEASE_REMAINING = 3;
    private static final int ALARM_MEMBER = 1;
    private static final int ALARM_TYPE = 2;

    private final SnapshotFile file;
    private final boolean hasChecksum;
    private final BackendFactory backends;
    private final boolean keepsAlarms;
    private final int maxFormat;

    /// @param hasChecksum false for a file without a checksum, such as a copy of `member/snap/db`
    public EtcdSnapshot(SnapshotFile file, boolean hasChecksum, BackendFactory backends) {
        this(file, hasChecksum, backends, true, StateFormat.LATEST);
    }

    private EtcdSnapshot(
            SnapshotFile file,
            boolean hasChecksum,
            BackendFactory backends,
            boolean keepsAlarms,
            int maxFormat) {
        this.maxFormat = maxFormat;
        this.file = file;
        this.hasChecksum = hasChecksum;
        this.backends = backends;
        this.keepsAlarms = keepsAlarms;
    }

    /// The same snapshot, whose alarms are left out.
    public EtcdSnapshot withoutAlarms() {
        return new EtcdSnapshot(file, hasChecksum, backends, false, maxFormat);
    }

    @Override
    public EtcdSnapshot upToFormat(int format) {
        return new EtcdSnapshot(file, hasChecksum, backends, keepsAlarms, format);
    }

    @Override
    public void fill(Path directory) throws IOException {
        long content = hasChecksum ? file.verify() : file.contentBytes();
        try (Arena arena = Arena.ofConfined();
                Backend state = backends.open(directory)) {
            BoltFile database = BoltFile.map(file.path(), content, arena);
            long compactRevision = compactRevision(database.root());
            write(state, rows -> copyLeases(database.root(), rows));
            long revision =
                    new KeyBucketImporter(state, compactRevision, maxFormat, Ticker.SYSTEM)
                            .copy(database.root());
            AuthState auth = AuthBucketReader.read(database.root());
            write(state, rows -> AuthTable.write(rows, AuthState.FRESH, auth));
            if (keepsAlarms) {
                write(state, rows -> copyAlarms(database.root(), rows));
            }
            Batch batch = state.newBatch();
            StatePosition.FRESH
                    .withRevisions(Math.max(revision, compactRevision), compactRevision)
                    .writeTo(batch);
            state.write(batch);
            state.flush();
        } catch (InvalidProtocolBufferException | MalformedBytesException unreadable) {
            throw new BadSnapshotException(
                    "the database is damaged: a row can't be read: " + unreadable.getMessage());
        }
    }

    private interface Changes {
        void addTo(IndexedBatch rows) throws IOException;
    }

    private static void write(Backend state, Changes changes) throws IOException {
        Batch batch = state.newBatch();
        var rows = new IndexedBatch(state, batch);
        changes.addTo(rows);
        rows.seal();
        state.write(batch);
    }

    /// The compact revision. It includes a compaction that was only scheduled, because etcd
    /// finishes it at its next start.
    private static long compactRevision(Bucket root) throws IOException {
        Map<Bytes, Bytes> meta = EtcdDatabase.rows(root, EtcdDatabase.META);
        return Math.max(
                revision(meta.get(EtcdDatabase.SCHEDULED_COMPACTION)),
                revision(meta.get(EtcdDatabase.FINISHED_COMPACTION)));
    }

    private static long revision(@Nullable Bytes row) throws IOException {
        return row == null ? StatePosition.FRESH.compactRevision() : RevisionKey.of(row).main();
    }

    /// Copies the leases. A lease is a protobuf message with id (1), granted seconds (2) and, if
    /// etcd checkpoints leases, remaining seconds (3).
    private static void copyLeases(Bucket root, IndexedBatch rows) throws IOException {
        var leases = new LeaseTable(rows);
        EtcdDatabase.forEach(
                root, EtcdDatabase.LEASES, (key, row) -> leases.grant(lease(key, row)));
    }

    private static Lease lease(Bytes key, Bytes row) throws IOException {
        var fields = ProtobufFields.of(row);
        long id = new ByteInput(key).fixed64();
        return new Lease(id, fields.number(LEASE_TTL), fields.number(LEASE_REMAINING));
    }

    /// Copies the alarms. The key of a row is a protobuf message with member (1) and type (2).
    private static void copyAlarms(Bucket root, IndexedBatch rows) throws IOException {
        for (Bytes key : EtcdDatabase.rows(root, EtcdDatabase.ALARMS).keySet()) {
            var alarm = ProtobufFields.of(key);
            for (Alarm.Kind kind : Alarm.Kind.values()) {
                if (alarm.number(ALARM_TYPE) == EtcdDatabase.alarmType(kind)) {
                    var raised = new Alarm(alarm.number(ALARM_MEMBER), kind);
                    AlarmTable.put(rows, new SwitchAlarm(raised, true));
                }
            }
        }
    }
}
