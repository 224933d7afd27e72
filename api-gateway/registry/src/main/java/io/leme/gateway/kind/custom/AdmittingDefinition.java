package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.CreatePrecondition;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;

/// The definition by which a create was admitted. While it waited for admission or for the store,
/// the definition may have been deleted, and even replaced by another one of the same name.
///
/// @param resource whose objects are created
/// @param uid of the definition
/// @param resourceVersion of the definition; [#NONE] if it admits no create
record AdmittingDefinition(GroupResource resource, String uid, long resourceVersion)
        implements CreatePrecondition {
    /// No definition has this version.
    private static final long NONE = -1;

    static AdmittingDefinition of(ApiObject definition, GroupResource resource) {
        return new AdmittingDefinition(
                resource,
                definition.meta().uid(),
                definition.meta().isTerminating() ? NONE : definition.resourceVersion());
    }

    @Override
    public void check(NamespacedName name, Optional<ObjectNode> definition) {
        ObjectMeta newest =
                definition
                        .map(ObjectMeta::of)
                        .filter(meta -> meta.uid().equals(uid))
                        .orElseThrow(() ->
                                ApiErrors.of(
                                        StatusReason.NOT_FOUND,
                                        "the server could not find the requested resource"));
        if (newest.isTerminating()) {
            throw TerminatingDefinitionAdmission.refusal(resource, name.name());
        }
    }
}
