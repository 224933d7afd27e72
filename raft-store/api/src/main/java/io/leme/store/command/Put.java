package io.leme.store.command;

import io.leme.store.base.Bytes;

/// Puts a key.
///
/// @param lease the lease to attach; 0 attaches none and detaches the previous one
/// @param ignoreValue keeps the current value of the key, which must exist
/// @param ignoreLease keeps the current lease of the key, which must exist
public record Put(
        Bytes key,
        Bytes value,
        long lease,
        boolean prevKv,
        boolean ignoreValue,
        boolean ignoreLease)
        implements Command, TxnOperation {}
