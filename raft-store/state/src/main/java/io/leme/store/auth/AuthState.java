package io.leme.store.auth;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.AuthChange;
import io.leme.store.command.RolePermission;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Users, roles and permissions after one log entry. Immutable: [#after] returns a changed copy.
///
/// @param revision etcd's auth revision, which counts the changes from 1
public record AuthState(
        boolean enabled,
        long revision,
        NavigableMap<String, AuthUser> users,
        NavigableMap<String, AuthRole> roles) {
    /// Name of the superuser, and of the role that allows everything.
    public static final String ROOT = "root";

    public static final AuthState FRESH = new AuthState(false, 1, new TreeMap<>(), new TreeMap<>());

    public AuthState {
        users = Collections.unmodifiableNavigableMap(new TreeMap<>(users));
        roles = Collections.unmodifiableNavigableMap(new TreeMap<>(roles));
    }

    /// Returns the state after a change.
    ///
    /// @throws StoreErrorException when the change is refused
    public AuthState after(AuthChange change) {
        return new AuthTransition(this).run(change);
    }

    /// Whether authentication is on, or can be turned on.
    public boolean hasUsers() {
        return !users.isEmpty();
    }

    public AuthUser user(String name) {
        AuthUser found = users.get(name);
        if (found == null) {
            throw new StoreErrorException(StoreError.USER_NOT_FOUND);
        }
        return found;
    }

    public AuthRole role(String name) {
        AuthRole found = roles.get(name);
        if (found == null) {
            throw new StoreErrorException(StoreError.ROLE_NOT_FOUND);
        }
        return found;
    }

    /// Returns the error for a caller that may not access `range` in this way, or nothing if it
    /// may.
    public Optional<StoreError> refusal(
            CallerIdentity caller, RolePermission.Kind kind, KeyInterval range) {
        if (!enabled) {
            return Optional.empty();
        }
        if (caller.authRevision() == 0) {
            return Optional.of(StoreError.USER_EMPTY);
        }
        if (caller.authRevision() < revision) {
            return Optional.of(StoreError.AUTH_OLD_REVISION);
        }
        return isAllowed(caller.user(), kind, range)
                ? Optional.empty()
                : Optional.of(StoreError.PERMISSION_DENIED_ERROR);
    }

    /// Returns the error for a caller that is not an administrator, or nothing if it is one.
    public Optional<StoreError> refusalToAdminister(CallerIdentity caller) {
        if (!enabled) {
            return Optional.empty();
        }
        if (caller.user().isEmpty()) {
            return Optional.of(StoreError.USER_EMPTY);
        }
        AuthUser user = users.get(caller.user());
        if (user == null) {
            return Optional.of(StoreError.USER_NOT_FOUND);
        }
        return user.isRoot() ? Optional.empty() : Optional.of(StoreError.PERMISSION_DENIED_ERROR);
    }

    /// Returns the error for a caller without a user name, or nothing for every user.
    public Optional<StoreError> refusalOfAnonymous(CallerIdentity caller) {
        return enabled && caller.user().isEmpty()
                ? Optional.of(StoreError.USER_EMPTY)
                : Optional.empty();
    }

    /// Enabling authentication is the one change that keeps the revision.
    public boolean isSameVersion(AuthState other) {
        return revision == other.revision && enabled == other.enabled;
    }

    /// Whether a user who was let in under `earlier` still has that password, and may read all that
    /// it could.
    public boolean keepsAccess(String name, AuthState earlier) {
        if (!enabled) {
            return true;
        }
        AuthUser now = users.get(name);
        AuthUser before = earlier.users.get(name);
        if (now == null || before == null || !now.hash().equals(before.hash())) {
            return false;
        }
        if (!earlier.enabled || before.isRoot()) {
            return now.isRoot();
        }
        return earlier.ranges(before, RolePermission.Kind.READ).stream()
                .allMatch(range -> isAllowed(name, RolePermission.Kind.READ, range));
    }

    private boolean isAllowed(String name, RolePermission.Kind kind, KeyInterval range) {
        AuthUser user = users.get(name);
        if (user == null) {
            return false;
        }
        return user.isRoot() || RangeCoverage.covers(ranges(user, kind), range);
    }

    private List<KeyInterval> ranges(AuthUser user, RolePermission.Kind kind) {
        return user.roles().stream()
                .map(roles::get)
                .filter(Objects::nonNull)
                .flatMap(role -> role.permissions().stream())
                .filter(permission -> permission.kind().allows(kind))
                .map(RolePermission::range)
                .toList();
    }

    /// Checks whether several ranges together cover another one. Adjacent and overlapping ranges
    /// are joined.
    static final class RangeCoverage {
        private RangeCoverage() {}

        static boolean covers(List<KeyInterval> ranges, KeyInterval requested) {
            if (requested.isSingle()) {
                return ranges.stream().anyMatch(range -> range.contains(requested.from()));
            }
            if (requested.isEmpty()) {
                return false;
            }
            List<KeyInterval> sorted =
                    ranges.stream().sorted(Comparator.comparing(KeyInterval::from)).toList();
            Bytes coveredUntil = requested.from();
            for (KeyInterval range : sorted) {
                if (range.from().compareTo(coveredUntil) > 0) {
                    return false;
                }
                if (range.upperBound().isEmpty()) {
                    return true;
                }
                Bytes end = range.upperBound().get();
                if (end.compareTo(coveredUntil) > 0) {
                    coveredUntil = end;
                }
                if (!requested.isOpenEnded() && coveredUntil.compareTo(requested.end()) >= 0) {
                    return true;
                }
            }
            return false;
        }
    }
}
