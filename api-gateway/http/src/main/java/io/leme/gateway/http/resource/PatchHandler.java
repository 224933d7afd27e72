package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.http.request.NegotiatedMediaType.ResponseKind;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;

/// Patches an object; the content type selects the type of the patch.
record PatchHandler(PatchReader patches, RequestBodyDecoder bodies, ResponseEncoder responses) {

    Reply handle(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.OBJECT);
        PatchType type =
                patches.type(call.request().header("content-type"), call.definition().kind());
        if (type == PatchType.APPLY) {
            return responses.written(call, negotiated, apply(call));
        }
        var options =
                WriteOptions.forPatch(call.request().query())
                        .managedBy(call.request().header("user-agent"));
        byte[] body = call.request().body().get();
        ResourceAudit.requestPatch(call, type);
        var patch = read(call, type, body);
        String subresource = call.info().subresource();
        var written =
                call.resource().patch(call.context(), call.name(), subresource, patch, options);
        return responses.written(call, negotiated, written);
    }

    /// As in Kubernetes, a missing object is reported after a body that is no JSON, and before the
    /// other mistakes of a patch.
    private ObjectPatch read(ResourceCall call, PatchType type, byte[] body) {
        try {
            return patches.read(type, body, call.definition().kind());
        } catch (ApiException unreadable) {
            if (unreadable.is(StatusReason.UNSUPPORTED_MEDIA_TYPE)
                    || PatchReader.isMalformed(unreadable)) {
                throw unreadable;
            }
            return _ -> {
                throw unreadable;
            };
        }
    }

    /// Applies the configuration in the body (server-side apply).
    private Resource.Written apply(ResourceCall call) {
        var options = WriteOptions.forApply(call.request().query());
        ResourceAudit.requestPatch(call, PatchType.APPLY);
        String subresource = call.info().subresource();
        ObjectNode configuration;
        try {
            configuration = bodies.configuration(call, options);
        } catch (ApiException wrong) {
            // A subresource creates no object, so a missing one is reported first.
            if (!subresource.isEmpty()) {
                var _ = call.resource().get(call.name(), "");
            }
            throw wrong;
        }
        if (configuration.path("metadata").has("managedFields")) {
            throw ApiErrors.badRequest("metadata.managedFields must be nil");
        }
        return call.resource()
                .apply(call.context(), call.name(), subresource, configuration, options);
    }
}
