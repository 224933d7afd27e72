package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/// The finalizers of a namespace. They are in its `spec`, where other objects have them in their
/// metadata.
public final class NamespaceFinalizers {
    /// The finalizer that keeps a namespace until it is empty.
    public static final String KUBERNETES = "kubernetes";

    private NamespaceFinalizers() {}

    /// The finalizers in `spec` of a namespace, as a new mutable list.
    public static List<String> of(JsonNode namespace) {
        List<String> finalizers = new ArrayList<>();
        namespace.at("/spec/finalizers").forEach(each -> finalizers.add(each.asText("")));
        return finalizers;
    }
}
