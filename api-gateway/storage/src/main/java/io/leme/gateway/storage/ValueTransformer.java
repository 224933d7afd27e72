package io.leme.gateway.storage;

import java.io.IOException;

/// Changes the bytes of objects on their way to the store and back, as encryption at rest does.
/// Thread-safe.
public interface ValueTransformer {
    /// Stores values as they are.
    ValueTransformer IDENTITY =
            new ValueTransformer() {
                @Override
                public byte[] toStorage(String key, byte[] plain) {
                    return plain;
                }

                @Override
                public Plain fromStorage(String key, byte[] stored) {
                    return new Plain(stored, false);
                }
            };

    /// @param stale whether the value would be stored in another way now, such as with a newer key.
    ///   An update then writes it even if nothing has changed.
    @SuppressWarnings("ArrayRecordComponent") // Values pass through; nobody compares them.
    record Plain(byte[] value, boolean stale) {}

    /// @param key complete key in the store
    /// @throws io.leme.machinery.meta.status.ApiException if no value can be stored at present
    byte[] toStorage(String key, byte[] plain);

    /// @param key complete key in the store
    /// @throws IOException if this value can't be read, for example because its key is unknown
    /// @throws io.leme.machinery.meta.status.ApiException if it may be readable later, for example
    ///   when a key service answers again
    Plain fromStorage(String key, byte[] stored) throws IOException;
}
