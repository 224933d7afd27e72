package io.leme.store.auth;

import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeSet;

/// A user.
///
/// @param hash the bcrypt hash of the password; empty for a user without one
public record AuthUser(String name, String hash, NavigableSet<String> roles) {
    public AuthUser {
        roles = Collections.unmodifiableNavigableSet(new TreeSet<>(roles));
    }

    boolean isRoot() {
        return roles.contains(AuthState.ROOT);
    }

    AuthUser withHash(String other) {
        return new AuthUser(name, other, roles);
    }

    AuthUser with(String role) {
        NavigableSet<String> more = new TreeSet<>(roles);
        more.add(role);
        return new AuthUser(name, hash, more);
    }

    AuthUser without(String role) {
        NavigableSet<String> fewer = new TreeSet<>(roles);
        fewer.remove(role);
        return new AuthUser(name, hash, fewer);
    }
}
