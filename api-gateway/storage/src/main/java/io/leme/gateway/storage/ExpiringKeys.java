package io.leme.gateway.storage;

/// Keys that the store deletes when this process stops renewing them. One thread at a time.
///
/// Failures are unchecked exceptions; the next renewal makes up for them.
public interface ExpiringKeys {
    /// Starts the time to live anew, and writes the key unless this process has written it last.
    ///
    /// @param key complete key in the store
    void renew(String key, byte[] value);

    /// Deletes the keys that this process has written last.
    void revoke();
}
