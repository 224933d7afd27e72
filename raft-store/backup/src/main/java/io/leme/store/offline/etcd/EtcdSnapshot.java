package io.leme.store.offline.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.store.apply.AlarmTable;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.base.Ticker;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.offline.BadSnapshotException;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.bolt.BoltBucket;
import io.leme.store.offline.bolt.BoltFile;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;

/// Converts a database of etcd to a state of this store.
public final class EtcdSnapshot implements DataDirectoryBuilder.Source {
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
            var source = new EtcdContent(database.root());
            long compactRevision = source.compactRevision();
            write(state, rows -> source.forEachLease(new LeaseTable(rows)::grant));
            long revision =
                    new KeyBucketImporter(state, compactRevision, maxFormat, Ticker.SYSTEM)
                            .copy(source);
            AuthState auth = source.auth();
            write(state, rows -> AuthTable.write(rows, AuthState.FRESH, auth));
            if (keepsAlarms) {
                write(state, rows -> copyAlarms(database.root(), rows));
            }
            Batch batch = state.newBatch();
            StatePosition.FRESH.withRevisions(revision, compactRevision).writeTo(batch);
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

    /// Copies the alarms. The key of a row is a protobuf message with member (1) and type (2).
    private static void copyAlarms(BoltBucket root, IndexedBatch rows) throws IOException {
        for (Bytes key : EtcdDatabase.rows(root, EtcdDatabase.ALARMS).keySet()) {
            var alarm = RawProtobuf.parse(key.unsafeArray());
            for (MemberAlarm.Kind kind : MemberAlarm.Kind.values()) {
                if (alarm.integer(ALARM_TYPE) == EtcdDatabase.alarmType(kind)) {
                    var raised = new MemberAlarm(alarm.integer(ALARM_MEMBER), kind);
                    AlarmTable.put(rows, new SwitchAlarm(raised, true));
                }
            }
        }
    }
}
