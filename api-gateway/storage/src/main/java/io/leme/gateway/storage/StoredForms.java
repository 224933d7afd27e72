package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersion;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// The forms in which the objects of a built-in kind may be stored, besides the one that is served.
///
/// @param defaults completes an object that another server has stored
/// @param versions the other versions that can be read, by their `apiVersion`
/// @param written returns the tree that is stored for an object, without changing the object; empty
///   if that is the object itself
public record StoredForms(
        Consumer<ObjectNode> defaults,
        Map<String, OtherVersion> versions,
        Optional<UnaryOperator<ObjectNode>> written) {
    /// Objects are stored as they are served.
    public static final StoredForms SERVED = new StoredForms(_ -> {}, Map.of(), Optional.empty());

    public StoredForms {
        versions = Map.copyOf(versions);
    }

    /// @param message the version whose protobuf message has the same field numbers
    /// @param conversion to the served version, apart from `apiVersion`; may change its argument
    /// @param outdated whether no supported kube-apiserver writes this version. Any update then
    ///   rewrites the value, which is how storage versions are migrated.
    public record OtherVersion(
            GroupVersion message, UnaryOperator<ObjectNode> conversion, boolean outdated) {}
}
