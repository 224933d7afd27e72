package io.leme.store.command;

import io.leme.store.base.KeyInterval;

/// A permission to access the keys of a range.
public record RolePermission(Kind kind, KeyInterval range) {
    /// The kinds of access.
    public enum Kind {
        READ,
        WRITE,
        READ_WRITE;

        public boolean allows(Kind requested) {
            return this == READ_WRITE || this == requested;
        }
    }
}
