package io.leme.store.auth;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.Permission;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A role with its permissions, sorted by their first keys.
public record AuthRole(String name, List<Permission> permissions) {
    private static final Comparator<Permission> BY_FIRST_KEY =
            Comparator.comparing(permission -> permission.range().from());

    public AuthRole {
        permissions = List.copyOf(permissions);
    }

    /// The permissions as etcd lists them: the role root has all of them.
    public List<Permission> listedPermissions() {
        return name.equals(AuthState.ROOT)
                ? List.of(new Permission(Permission.Kind.READ_WRITE, KeyInterval.EVERYTHING))
                : permissions;
    }

    AuthRole with(Permission granted) {
        List<Permission> changed = new ArrayList<>(permissions);
        changed.removeIf(permission -> permission.range().equals(granted.range()));
        changed.add(granted);
        changed.sort(BY_FIRST_KEY);
        return new AuthRole(name, changed);
    }

    /// Removes the permission for exactly this range; empty if there is none.
    Optional<AuthRole> without(KeyInterval range) {
        List<Permission> remaining =
                permissions.stream()
                        .filter(permission -> !permission.range().equals(range))
                        .toList();
        return remaining.size() == permissions.size()
                ? Optional.empty()
                : Optional.of(new AuthRole(name, remaining));
    }
}
