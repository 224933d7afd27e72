package io.leme.store.mvcc.revision;

import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;

/// Receives the keys of a range one by one while they are found, so that a large range is never
/// held as objects.
@FunctionalInterface
public interface KeySink {
    /// Receives one key, with the fields of a [io.leme.store.command.VersionedKeyValue].
    ///
    /// @param value the remaining bytes are the value. The buffer is valid only during this call,
    ///   which may move its position.
    void take(
            Bytes key,
            ByteBuffer value,
            long createRevision,
            long modRevision,
            long version,
            long lease);

    /// Receives a version whose value may not have been read yet. A sink that does not need every
    /// value overrides this.
    default void take(Bytes key, StoredVersion version) {
        take(
                key,
                version.value().toBuffer(),
                version.create(),
                version.mod(),
                version.version(),
                version.lease());
    }
}
