package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Lets plugins update the status of an object.
public interface StatusEditor {
    /// Applies an edit to the current state, and again to a newer one after a conflict. Does
    /// nothing if the object no longer exists.
    ///
    /// @param edit changes a copy of the object; may throw to reject
    /// @return the resourceVersion of the edited object; empty if it no longer exists
    OptionalLong edit(
            GroupVersionResource resource, NamespacedName name, Consumer<ObjectNode> edit);
}
