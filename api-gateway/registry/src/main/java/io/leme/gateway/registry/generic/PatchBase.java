package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import java.util.List;
import java.util.Optional;

/// Applies patches to objects as kube-apiserver writes them: with an empty `spec` and `status`
/// where built-in kinds have none. Clients patch below them, for example to cordon a node.
final class PatchBase {
    private static final List<String> ALWAYS_WRITTEN = List.of("spec", "status");

    private PatchBase() {}

    /// @param tree not changed
    /// @param schema of the object
    /// @throws PatchConflictException when the patch does not fit the object
    static ObjectNode apply(ObjectPatch patch, ObjectNode tree, Optional<ObjectSchema> schema) {
        try {
            return patch.apply(tree);
        } catch (PatchConflictException unfit) {
            ObjectNode written = schema.map(each -> written(tree, each)).orElse(tree);
            if (written.size() == tree.size()) {
                throw unfit;
            }
            return patch.apply(written);
        }
    }

    private static ObjectNode written(ObjectNode tree, ObjectSchema schema) {
        ObjectNode written = tree.deepCopy();
        for (String name : ALWAYS_WRITTEN) {
            FieldSchema field = schema.field(name);
            if (field != null
                    && field.type() instanceof FieldType.Structure
                    && schema.openApi().isEmpty()
                    && !tree.has(name)) {
                written.putObject(name);
            }
        }
        return written;
    }
}
