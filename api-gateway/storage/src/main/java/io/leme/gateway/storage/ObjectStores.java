package io.leme.gateway.storage;

/// Opens the stores of resource types. This interface separates the registry from the storage
/// implementation.
@FunctionalInterface
public interface ObjectStores {
    /// Called once per type, before it is served.
    ObjectStore open(StoredType type);

    /// Releases what is held for a type that is no longer served. Its store stays usable for
    /// consistent reads and for writes.
    ///
    /// @param type the instance that was opened
    default void close(StoredType type) {}
}
