package io.leme.gateway.storage;

/// Opens the stores of resource types. This interface separates the registry from the storage
/// implementation.
@FunctionalInterface
public interface ObjectStores {
    /// Called once per type, before it is served.
    ObjectStore open(StoredType type);
}
