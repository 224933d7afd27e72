package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.SettledParts;

/// Prunes and defaults the objects that are stored in one version. An object remembers the instance
/// for which it is complete, so each lasts as long as the `spec` of its definition.
final class VersionSchema implements ApiObject.Completion {
    private final FieldPruning pruning;
    private final SchemaDefaults defaults;

    VersionSchema(CustomResourceDefinitionVersion version, SettledParts settled) {
        this.pruning = FieldPruning.of(version);
        this.defaults = new SchemaDefaults(version.openApi(), settled);
    }

    /// For objects that were converted to this version, which get no defaults.
    FieldPruning pruning() {
        return pruning;
    }

    @Override
    public boolean isComplete(byte[] json) {
        return pruning.isComplete(json);
    }

    /// Prunes last, because the defaults of a stored definition may have unknown fields.
    @Override
    public boolean complete(ObjectNode tree) {
        boolean defaulted = defaults.apply(tree);
        return pruning.complete(tree) || defaulted;
    }
}
