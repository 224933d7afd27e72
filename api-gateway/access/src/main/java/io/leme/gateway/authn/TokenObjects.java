package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.util.Optional;

/// Looks up the objects that tokens depend on: service accounts, secrets, pods and nodes.
@FunctionalInterface
public interface TokenObjects {
    /// An object; empty if it does not exist. Nobody may change it.
    ///
    /// @param resource of the core group, such as `pods`
    Optional<ObjectNode> find(String resource, NamespacedName name);

    /// Sets a label of a secret, if objects can be written. A failure does not concern the caller.
    default void label(ObjectMeta secret, String key, String value) {}
}
