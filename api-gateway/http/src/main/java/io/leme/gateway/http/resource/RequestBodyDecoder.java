package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.DecodedObject;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.status.ApiErrors;

/// Decodes request bodies and the options of writes.
record RequestBodyDecoder(ObjectDecoder decoder) {

    /// Decodes the configuration of a server-side apply.
    ObjectNode configuration(ResourceCall call, WriteOptions options) {
        byte[] body = call.request().body().get();

        DecodedObject decoded =
                decoder.decodeConfiguration(body, kind(call), options.fieldValidation());
        decoded.warnings().forEach(call.exchange()::warn);
        return decoded.object();
    }

    /// Decodes the object of a create or update. Dropped fields are reported as warnings.
    ObjectNode object(ResourceCall call, WriteOptions options) {
        byte[] body = call.request().body().get();

        DecodedObject decoded =
                decoder.decode(format(call), body, kind(call), options.fieldValidation());
        decoded.warnings().forEach(call.exchange()::warn);
        ResourceAudit.requestObject(call, decoded.object(), decoder);
        return decoded.object();
    }

    /// The options of a delete: from the body, or from the query if there is no body.
    ApiDeleteOptions deleteOptions(ResourceCall call) {
        byte[] body = call.request().body().get();
        if (body.length == 0) {
            return ApiDeleteOptions.fromQuery(call.request().query());
        }
        ObjectNode options = decoder.decodeDeleteOptions(format(call), body);
        ResourceAudit.deleteOptions(call, options);
        return ApiDeleteOptions.fromBody(options);
    }

    /// Whether the options ask to delete a value that can't be read, and the feature gate lets
    /// them.
    boolean isUnsafe(ApiDeleteOptions options) {
        return options.ignoresReadErrors()
                && decoder.features().enabled(FeatureGate.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION);
    }

    /// The options of a write. The field manager defaults to the user agent.
    static WriteOptions writeOptions(ResourceCall call, String optionsKind) {
        return WriteOptions.read(call.request().query(), optionsKind)
                .managedBy(call.request().header("user-agent"));
    }

    /// The kind that the path expects in the body.
    private static GroupVersionKind kind(ResourceCall call) {
        return call.definition()
                .subresource(call.info().subresource())
                .map(ResourceDefinition.Subresource::kind)
                .orElse(call.definition().kind());
    }

    private static BodyFormat format(ResourceCall call) {
        return BodyFormat.ofContentType(call.request().header("content-type"))
                .orElseThrow(() -> ApiErrors.unsupportedMediaType(BodyFormat.MEDIA_TYPES));
    }
}
