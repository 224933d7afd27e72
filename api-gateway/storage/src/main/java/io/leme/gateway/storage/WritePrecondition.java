package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.NamespacedName;
import java.util.Optional;

/// A precondition of all writes of a type's objects: the object at [StoredType#definitionKey()]
/// still has the version by which they were pruned, validated and admitted.
///
/// The store compares the version in the transaction that writes the object. So a write that was
/// decided by a stale cache or was delayed, on any server, can't succeed once that object says
/// otherwise.
public interface WritePrecondition {
    /// The known resourceVersion of the definition.
    long resourceVersion();

    /// Decides about a create after the definition has changed. Returns when objects can still be
    /// created.
    ///
    /// @param name of the new object
    /// @param definition newest state, read only; empty if it was deleted
    /// @throws io.leme.machinery.meta.status.ApiException if no object can be created any more
    void check(NamespacedName name, Optional<ObjectNode> definition);

    /// Reads the newest definition, and returns its resourceVersion.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException if it no longer defines the same objects
    long confirm();
}
