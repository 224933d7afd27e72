package io.leme.store.offline.etcd;

import io.leme.store.apply.AlarmTable;
import io.leme.store.auth.AuthRole;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.auth.AuthUser;
import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.RolePermission;
import io.leme.store.config.Release;
import io.leme.store.lease.Lease;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.hash.KeyBucketRow;
import io.leme.store.mvcc.hash.KeyBucketScan;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.store.offline.bolt.BoltWriter.Row;
import io.leme.store.offline.bolt.BoltWriter.Rows;
import io.leme.store.storage.Reader;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/// Converts a state of this store to a database of etcd.
///
/// Members and the position in the Raft log are left out, because etcd's restore replaces them. So
/// the same state gives the same file on every member.
public final class EtcdExport {
    private EtcdExport() {}

    /// Reads the whole state once, for the size of the file.
    ///
    /// @param state must stay open and unchanged until the file is written
    public static BoltWriter of(Reader state) {
        StatePosition position = StatePosition.read(state);
        AuthState auth = AuthTable.read(state);
        Map<String, Rows> buckets = new HashMap<>();
        buckets.put(EtcdDatabase.KEYS, keys(new KeyBucketScan(state, position)));
        buckets.put(EtcdDatabase.META, meta(position.compactRevision()));
        buckets.put(
                EtcdDatabase.LEASES,
                sink -> new LeaseReader(state).forEach(lease -> sink.accept(lease(lease))));
        buckets.put(EtcdDatabase.ALARMS, sorted(AlarmTable.all(state), EtcdExport::alarm));
        buckets.put(EtcdDatabase.AUTH, auth(auth));
        buckets.put(EtcdDatabase.USERS, sorted(auth.users().values(), EtcdExport::user));
        buckets.put(EtcdDatabase.ROLES, sorted(auth.roles().values(), EtcdExport::role));
        Stream.of(EtcdDatabase.CLUSTER, EtcdDatabase.MEMBERS, EtcdDatabase.REMOVED_MEMBERS)
                .forEach(name -> buckets.put(name, sink -> {}));
        return BoltWriter.measure(buckets);
    }

    private static Rows keys(KeyBucketScan scan) {
        return sink ->
                scan.all(row -> sink.accept(new Row(row.key(), row.valueBytes(), row.value())));
    }

    private static Rows meta(long compactRevision) {
        return sink -> {
            if (compactRevision >= 0) {
                Bytes revision = KeyBucketRow.revision(compactRevision);
                sink.accept(Row.of(EtcdDatabase.FINISHED_COMPACTION, revision));
                sink.accept(Row.of(EtcdDatabase.SCHEDULED_COMPACTION, revision));
            }
            sink.accept(
                    Row.of(
                            EtcdDatabase.STORAGE_VERSION,
                            Bytes.utf8(Release.ETCD_SNAPSHOT_VERSION)));
        };
    }

    private static Rows auth(AuthState auth) {
        Bytes enabled = Bytes.wrap(new byte[] {(byte) (auth.enabled() ? 1 : 0)});
        List<Row> rows =
                List.of(
                        Row.of(EtcdDatabase.AUTH_ENABLED, enabled),
                        Row.of(EtcdDatabase.AUTH_REVISION, Bytes.fixed64(auth.revision())));
        return rows::forEach;
    }

    /// A lease has id (1) and granted seconds (2).
    private static Row lease(Lease lease) {
        Bytes message = new Message().number(1, lease.id()).number(2, lease.ttlSeconds()).done();
        return Row.of(Bytes.fixed64(lease.id()), message);
    }

    /// An alarm has member (1) and type (2), and is the key of its row.
    private static Row alarm(MemberAlarm alarm) {
        int type = EtcdDatabase.alarmType(alarm.kind());
        return Row.of(new Message().number(1, alarm.member()).number(2, type).done(), Bytes.EMPTY);
    }

    /// A user has name (1), bcrypt hash (2), roles (3) and options (4), which tell whether it has
    /// no password (1). etcd finds a role of a user by binary search over their bytes.
    private static Row user(AuthUser user) {
        Bytes name = Bytes.utf8(user.name());
        var message = new Message().bytes(1, name).bytes(2, Bytes.utf8(user.hash()));
        user.roles().stream().map(Bytes::utf8).sorted().forEach(role -> message.present(3, role));
        message.present(4, new Message().number(1, user.hash().isEmpty() ? 1 : 0).done());
        return Row.of(name, message.done());
    }

    /// A role has name (1) and permissions (2).
    private static Row role(AuthRole role) {
        Bytes name = Bytes.utf8(role.name());
        var message = new Message().bytes(1, name);
        role.permissions().forEach(permission -> message.present(2, permission(permission)));
        return Row.of(name, message.done());
    }

    /// A permission has type (1), key (2) and the end of its range (3).
    private static Bytes permission(RolePermission permission) {
        int type =
                switch (permission.kind()) {
                    case READ -> 0;
                    case WRITE -> 1;
                    case READ_WRITE -> 2;
                };
        return new Message()
                .number(1, type)
                .bytes(2, permission.range().from())
                .bytes(3, permission.range().end())
                .done();
    }

    private static <T> Rows sorted(Collection<T> all, Function<T, Row> toRow) {
        return all.stream().map(toRow).sorted(Comparator.comparing(Row::key)).toList()::forEach;
    }

    /// A protobuf message that is being written. As in proto3, zero and empty fields are left out.
    private static final class Message {
        private final ArrayOutput output = new ArrayOutput(32);

        Message number(int field, long value) {
            if (value != 0) {
                output.octet(field << 3);
                output.varint(value);
            }
            return this;
        }

        Message bytes(int field, Bytes value) {
            if (!value.isEmpty()) {
                present(field, value);
            }
            return this;
        }

        /// Writes a nested message or an element of a list, which count even if they are empty.
        void present(int field, Bytes value) {
            output.octet(field << 3 | 2);
            output.sized(value);
        }

        Bytes done() {
            return output.toBytes();
        }
    }
}
