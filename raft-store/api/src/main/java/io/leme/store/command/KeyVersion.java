package io.leme.store.command;

import io.leme.store.base.Bytes;

/// A put or a deletion as another cluster has recorded it.
///
/// @param kv for a deletion, only key and mod revision are set
/// @param sub its position within its revision, from 0
public record KeyVersion(VersionedKeyValue kv, long sub, boolean deletion) {
    public static KeyVersion deletion(Bytes key, long revision, long sub) {
        return new KeyVersion(
                new VersionedKeyValue(key, Bytes.EMPTY, 0, revision, 0, 0), sub, true);
    }

    public long revision() {
        return kv.modRevision();
    }
}
