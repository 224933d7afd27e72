package io.leme.store.auth;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.RolePermission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A role with its permissions, sorted by their first keys.
public record AuthRole(String name, List<RolePermission> permissions) {
    private static final Comparator<RolePermission> BY_FIRST_KEY =
            Comparator.comparing(permission -> permission.range().from());

    public AuthRole {
        permissions = List.copyOf(permissions);
    }

    /// The permissions as etcd lists them: the role root has all of them.
    public List<RolePermission> listedPermissions() {
        return name.equals(AuthState.ROOT)
                ? List.of(
                        new RolePermission(RolePermission.Kind.READ_WRITE, KeyInterval.EVERYTHING))
                : permissions;
    }

    AuthRole with(RolePermission granted) {
        List<RolePermission> changed = new ArrayList<>(permissions);
        changed.removeIf(permission -> permission.range().equals(granted.range()));
        changed.add(granted);
        changed.sort(BY_FIRST_KEY);
        return new AuthRole(name, changed);
    }

    /// Removes the permission for exactly this range; empty if there is none.
    Optional<AuthRole> without(KeyInterval range) {
        List<RolePermission> remaining =
                permissions.stream()
                        .filter(permission -> !permission.range().equals(range))
                        .toList();
        return remaining.size() == permissions.size()
                ? Optional.empty()
                : Optional.of(new AuthRole(name, remaining));
    }
}
