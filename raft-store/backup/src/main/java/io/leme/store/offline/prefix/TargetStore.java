package io.leme.store.offline.prefix;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The running store into which keys are restored. All methods block.
public interface TargetStore {
    /// A put or a deletion that happens only if the key is unchanged.
    ///
    /// @param modRevision that the key must have; 0 if it must not exist
    /// @param value empty to delete the key
    record GuardedWrite(Bytes key, long modRevision, Optional<Bytes> value, long lease) {}

    enum Outcome {
        WRITTEN,
        KEY_CHANGED,
        LEASE_GONE
    }

    /// The first keys of a range, in order; none only if it has none.
    List<VersionedKeyValue> firstKeys(KeyInterval range) throws IOException;

    boolean hasLease(long id) throws IOException;

    /// Grants a lease unless it exists.
    void grantLease(long id, long ttlSeconds) throws IOException;

    /// Returns one outcome for each write.
    ///
    /// @param writes at most 64, of different keys
    /// @throws IOException when the writes were refused, or their outcome is unknown
    List<Outcome> write(List<GuardedWrite> writes) throws IOException;
}
