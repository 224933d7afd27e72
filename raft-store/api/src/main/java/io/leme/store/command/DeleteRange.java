package io.leme.store.command;

import io.leme.store.base.KeyInterval;

/// Deletes all keys of the range in one revision. If there are none, the revision does not change.
public record DeleteRange(KeyInterval range, boolean prevKv) implements Command, TxnOperation {
    /// Whether this command may delete more than fits into memory, which requires a range of keys
    /// and a result without previous values.
    public boolean mayBeLarge() {
        return !range.isSingle() && !prevKv;
    }
}
