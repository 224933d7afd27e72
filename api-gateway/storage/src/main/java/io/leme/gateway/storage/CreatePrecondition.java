package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.NamespacedName;
import java.util.Optional;

/// A precondition of all creates of a type: the object at [StoredType#definitionKey()] still has
/// the version that was known when the create was admitted.
///
/// The store compares the version in the transaction that creates the object. So a create that was
/// delayed after its admission, on any server, can't succeed once that object says otherwise.
public interface CreatePrecondition {
    /// The known resourceVersion of the definition.
    long resourceVersion();

    /// Decides about a create after the definition has changed. Returns when objects can still be
    /// created.
    ///
    /// @param name of the new object
    /// @param definition newest state, read only; empty if it was deleted
    /// @throws io.leme.machinery.meta.status.ApiException if no object can be created any more
    void check(NamespacedName name, Optional<ObjectNode> definition);
}
