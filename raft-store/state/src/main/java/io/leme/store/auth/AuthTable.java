package io.leme.store.auth;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.RolePermission;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/// Stores an [AuthState] in [Table#META].
///
/// Rows, version 1: `auth` holds whether authentication is enabled, and the auth revision.
/// `auth/role/` and a name hold the permissions, each with a kind (0 read, 1 write, 2 both), first
/// key and end. `auth/user/` and a name hold the password hash and the names of the roles. Texts
/// are preceded by their length, lists by their count.
public final class AuthTable {
    private static final Bytes HEAD = Bytes.utf8("auth");
    private static final String ROLE = "auth/role/";
    private static final String USER = "auth/user/";

    private AuthTable() {}

    public static AuthState read(Reader rows) {
        Bytes head = rows.get(Table.META, HEAD);
        if (head == null) {
            return AuthState.FRESH;
        }
        var input = new ByteInput(head);
        var users = readAll(rows, USER, AuthTable::user);
        var roles = readAll(rows, ROLE, AuthTable::role);
        return new AuthState(input.flag(), input.varint(), users, roles);
    }

    /// Writes the differences between two states.
    public static void write(IndexedBatch rows, AuthState before, AuthState after) {
        var head = new ArrayOutput(16);
        head.flag(after.enabled());
        head.varint(after.revision());
        rows.put(Table.META, HEAD, head.toBytes());
        before.users().keySet().stream()
                .filter(name -> !after.users().containsKey(name))
                .forEach(name -> rows.delete(Table.META, Bytes.utf8(USER + name)));
        before.roles().keySet().stream()
                .filter(name -> !after.roles().containsKey(name))
                .forEach(name -> rows.delete(Table.META, Bytes.utf8(ROLE + name)));
        after.users().values().stream()
                .filter(user -> !user.equals(before.users().get(user.name())))
                .forEach(user -> rows.put(Table.META, Bytes.utf8(USER + user.name()), row(user)));
        after.roles().values().stream()
                .filter(role -> !role.equals(before.roles().get(role.name())))
                .forEach(role -> rows.put(Table.META, Bytes.utf8(ROLE + role.name()), row(role)));
    }

    /// The rows in one piece: that of `auth`, then the users and the roles, each after its name.
    public static Bytes encode(AuthState state) {
        var all = new ArrayOutput(1024);
        all.flag(state.enabled());
        all.varint(state.revision());
        all.varint(state.users().size());
        for (AuthUser user : state.users().values()) {
            all.text(user.name());
            all.raw(row(user));
        }
        all.varint(state.roles().size());
        for (AuthRole role : state.roles().values()) {
            all.text(role.name());
            all.raw(row(role));
        }
        return all.toBytes();
    }

    public static AuthState decode(Bytes encoded) {
        var input = new ByteInput(encoded);
        return new AuthState(
                input.flag(),
                input.varint(),
                named(input, AuthTable::user),
                named(input, AuthTable::role));
    }

    private static <T> NavigableMap<String, T> named(
            ByteInput input, BiFunction<String, ByteInput, T> decoder) {
        NavigableMap<String, T> all = new TreeMap<>();
        for (int left = input.count(); left > 0; left--) {
            String name = input.text();
            all.put(name, decoder.apply(name, input));
        }
        return all;
    }

    private static Bytes row(AuthUser user) {
        var row = new ArrayOutput(128);
        row.text(user.hash());
        row.texts(user.roles());
        return row.toBytes();
    }

    private static Bytes row(AuthRole role) {
        var row = new ArrayOutput(128);
        row.varint(role.permissions().size());
        for (RolePermission permission : role.permissions()) {
            row.octet(
                    switch (permission.kind()) {
                        case READ -> 0;
                        case WRITE -> 1;
                        case READ_WRITE -> 2;
                    });
            row.sized(permission.range().from());
            row.sized(permission.range().end());
        }
        return row.toBytes();
    }

    private static <T> NavigableMap<String, T> readAll(
            Reader rows, String prefix, BiFunction<String, ByteInput, T> decoder) {
        NavigableMap<String, T> all = new TreeMap<>();
        rows.forEachMeta(
                Bytes.utf8(prefix),
                (key, row) -> {
                    String name = key.rest().toUtf8();
                    all.put(name, decoder.apply(name, row));
                });
        return all;
    }

    private static AuthUser user(String name, ByteInput row) {
        return new AuthUser(name, row.text(), new TreeSet<>(row.texts()));
    }

    private static AuthRole role(String name, ByteInput row) {
        return new AuthRole(name, row.list(() -> permission(row)));
    }

    private static RolePermission permission(ByteInput row) {
        return new RolePermission(kind(row.octet()), new KeyInterval(row.sized(), row.sized()));
    }

    private static RolePermission.Kind kind(int octet) {
        return switch (octet) {
            case 0 -> RolePermission.Kind.READ;
            case 1 -> RolePermission.Kind.WRITE;
            case 2 -> RolePermission.Kind.READ_WRITE;
            default -> throw new MalformedBytesException("unknown permission " + octet);
        };
    }
}
