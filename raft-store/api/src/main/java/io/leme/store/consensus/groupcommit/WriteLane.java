package io.leme.store.consensus.groupcommit;

import io.leme.store.command.Command;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;

/// The kinds of commands that are admitted separately, so that a client's cheap commands do not
/// wait for its expensive ones.
enum WriteLane {
    /// Leases, logins and administration.
    CONTROL,
    SMALL,
    MEDIUM,
    LARGE,
    /// Commands on ranges or many keys, whose size says nothing about their cost.
    MANY_KEYS;

    static WriteLane of(Command command, int bytes) {
        return switch (command) {
            case WrappedCommand wrapped -> of(wrapped.command(), bytes);
            case TxnOperation operation when !operation.hasFewKeys() -> MANY_KEYS;
            case TxnOperation _ when bytes <= WriteScheduler.SMALL_BYTES -> SMALL;
            case TxnOperation _ -> bytes < WriteScheduler.LARGE_BYTES ? MEDIUM : LARGE;
            default -> CONTROL;
        };
    }

    /// Whether the time of apply counts. In the other lanes it follows the size, and a measurement
    /// would only add the pauses of the thread.
    boolean isTimed() {
        return this == CONTROL || this == MANY_KEYS;
    }
}
