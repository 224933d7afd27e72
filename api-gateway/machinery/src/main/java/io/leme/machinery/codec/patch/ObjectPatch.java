package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.function.Consumer;

/// A parsed patch, which can be applied any number of times.
public interface ObjectPatch {
    /// A patch that applies a change to a copy of the object.
    static ObjectPatch editing(Consumer<ObjectNode> change) {
        return current -> {
            ObjectNode changed = current.deepCopy();
            change.accept(changed);
            return changed;
        };
    }

    /// @param current not changed
    /// @return the patched tree, owned by the caller
    /// @throws PatchConflictException when the patch does not fit the object
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest or RequestEntityTooLarge when
    ///   the patch itself is invalid or too large
    ObjectNode apply(ObjectNode current);

    /// The patch as a client would send it; empty if it has no such form.
    default Optional<JsonNode> document() {
        return Optional.empty();
    }

    /// The value in errors about a patched object: the object, or the patch if Kubernetes shows
    /// that.
    default String shown(ObjectNode patched) {
        return patched.toString();
    }
}
