package io.leme.store.offline.etcd;

import com.google.protobuf.ByteString;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.store.auth.AuthRole;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthUser;
import io.leme.store.auth.Passwords;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.RolePermission;
import io.leme.store.command.RolePermission.Kind;
import io.leme.store.offline.BadSnapshotException;
import io.leme.store.offline.bolt.BoltBucket;
import io.leme.wire.auth.UserAddOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Reads users, roles and whether authentication is enabled from the buckets `auth`, `authUsers`
/// and `authRoles`.
///
/// The rows are protobuf messages. A user has name (1), bcrypt hash (2), names of roles (3) and
/// options (4); a role has name (1) and permissions (2).
final class AuthBucketReader {
    private static final int NAME = 1;
    private static final int HASH = 2;
    private static final int ROLES = 3;
    private static final int OPTIONS = 4;
    private static final int PERMISSIONS = 2;

    private AuthBucketReader() {}

    static AuthState read(BoltBucket root) throws IOException {
        Map<Bytes, Bytes> settings = EtcdDatabase.rows(root, EtcdDatabase.AUTH);
        Bytes enabled = settings.getOrDefault(EtcdDatabase.AUTH_ENABLED, Bytes.EMPTY);
        Bytes revision = settings.get(EtcdDatabase.AUTH_REVISION);
        return new AuthState(
                enabled.length() == 1 && enabled.at(0) == 1,
                revision == null ? AuthState.FRESH.revision() : new ByteInput(revision).fixed64(),
                users(root),
                roles(root));
    }

    private static NavigableMap<String, AuthUser> users(BoltBucket root) throws IOException {
        NavigableMap<String, AuthUser> users = new TreeMap<>();
        EtcdDatabase.forEach(
                root,
                EtcdDatabase.USERS,
                (key, row) -> {
                    var fields = RawProtobuf.parse(row.unsafeArray());
                    var roles =
                            new TreeSet<>(
                                    fields.all(ROLES).stream()
                                            .map(ByteString::toStringUtf8)
                                            .toList());
                    String name = fields.text(NAME);
                    users.put(name, new AuthUser(name, hash(fields), roles));
                });
        return users;
    }

    /// A user whose password was removed can get one again, unlike one that was added without.
    private static String hash(RawProtobuf user) throws IOException {
        for (ByteString options : user.all(OPTIONS)) {
            if (UserAddOptions.parseFrom(options).getNoPassword()) {
                return "";
            }
        }
        return user.text(HASH).isEmpty() ? Passwords.LOCKED_HASH : user.text(HASH);
    }

    private static NavigableMap<String, AuthRole> roles(BoltBucket root) throws IOException {
        NavigableMap<String, AuthRole> roles = new TreeMap<>();
        EtcdDatabase.forEach(
                root,
                EtcdDatabase.ROLES,
                (key, row) -> {
                    var fields = RawProtobuf.parse(row.unsafeArray());
                    List<RolePermission> permissions = new ArrayList<>();
                    for (ByteString each : fields.all(PERMISSIONS)) {
                        permissions.add(permission(io.leme.wire.auth.Permission.parseFrom(each)));
                    }
                    String name = fields.text(NAME);
                    roles.put(name, new AuthRole(name, permissions));
                });
        return roles;
    }

    private static RolePermission permission(io.leme.wire.auth.Permission permission)
            throws BadSnapshotException {
        Kind kind =
                switch (permission.getPermType()) {
                    case READ -> Kind.READ;
                    case WRITE -> Kind.WRITE;
                    case READWRITE -> Kind.READ_WRITE;
                    case UNRECOGNIZED -> throw new BadSnapshotException("unknown permission type");
                };
        return new RolePermission(
                kind, new KeyInterval(bytes(permission.getKey()), bytes(permission.getRangeEnd())));
    }

    static Bytes bytes(ByteString string) {
        return Bytes.wrap(string.toByteArray());
    }
}
