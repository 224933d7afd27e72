package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ObjectMismatchException;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Optional;

/// Merges an applied configuration into the current object.
///
/// @param decoder gives the merged values their canonical form
/// @param configuration decoded body, not changed
record ServerSideApply(
        ResourceContext resource,
        ObjectDecoder decoder,
        String subresource,
        ObjectNode configuration,
        WriteOptions options)
        implements UpdateOperation.DesiredState {

    @Override
    public ObjectNode from(Optional<ApiObject> current) {
        ObjectNode merged =
                resource.ownership()
                        .apply(
                                current.map(ApiObject::tree).orElse(null),
                                configuration,
                                resource.writer(options, subresource, configuration),
                                options.force());
        try {
            return decoder.checkApplied(
                    merged,
                    current.<JsonNode>map(ApiObject::tree).orElse(MissingNode.getInstance()),
                    resource.ownership().kind());
        } catch (ObjectMismatchException mismatch) {
            throw ApiErrors.badRequest(mismatch.reason());
        }
    }
}
