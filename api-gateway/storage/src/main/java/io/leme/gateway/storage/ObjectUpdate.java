package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Optional;

/// Decides how to change an object. It is called again with the newer state after a write conflict.
@FunctionalInterface
public interface ObjectUpdate {
    /// @param current empty when the object does not exist
    /// @throws io.leme.machinery.meta.status.ApiException to abort the update
    Decision decide(Optional<ApiObject> current);

    /// The decided change.
    sealed interface Decision {
        /// Write this tree, which the caller must not change any more. An object with the same
        /// content is not written again.
        ///
        /// @param guards if one of them fails, the update decides again
        record Write(ObjectNode object, List<WriteGuard> guards) implements Decision {
            public Write(ObjectNode object) {
                this(object, List.of());
            }
        }

        /// Delete the object. Watchers and the caller receive the tree as its last state.
        ///
        /// @param guards if one of them fails, the update decides again
        record Delete(ObjectNode lastState, List<WriteGuard> guards) implements Decision {
            public Delete(ObjectNode lastState) {
                this(lastState, List.of());
            }
        }

        /// Leave the content of the object unchanged.
        ///
        /// @param rewrite whether it is stored again, and so gets a new revision
        record Keep(boolean rewrite) implements Decision {
            public Keep() {
                this(false);
            }
        }
    }
}
