package io.leme.store.command;

import io.leme.store.base.Bytes;

/// A key space: the keys below a prefix, which a gateway gives to one namespace, and their limits.
public record LimitedSpace(Bytes prefix, SpaceAmounts limits) {
    public static final int MAX_PREFIX_BYTES = 256;
}
