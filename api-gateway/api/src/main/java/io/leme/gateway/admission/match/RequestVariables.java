package io.leme.gateway.admission.match;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ServedTypes;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.JsonFields;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A request as webhooks and expressions see it: the fields of an `AdmissionRequest`, and the
/// objects in the version that the webhook or policy has asked for.
///
/// @param attributes all fields but `uid`, `object` and `oldObject`
/// @param object null for deletions
/// @param oldObject null for creations
public record RequestVariables(
        ObjectNode attributes, @Nullable ObjectNode object, @Nullable ObjectNode oldObject) {
    /// @param as type of the objects
    public static RequestVariables of(AdmissionRequest request, ServedType as, ServedTypes types) {
        ObjectNode object = request.object();
        ObjectNode oldObject = request.oldObject();
        return new RequestVariables(
                attributes(request, as),
                object == null ? null : types.convert(object, as),
                oldObject == null ? null : types.convert(oldObject, as));
    }

    private static ObjectNode attributes(AdmissionRequest request, ServedType as) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        put(json.putObject("kind"), as.kind());
        put(json.putObject("resource"), as.resource());
        String subresource = request.subresource();
        JsonFields.putUnlessEmpty(json, "subResource", subresource);
        put(json.putObject("requestKind"), request.kind());
        put(json.putObject("requestResource"), request.resource());
        JsonFields.putUnlessEmpty(json, "requestSubResource", subresource);
        JsonFields.putUnlessEmpty(json, "name", request.name());
        JsonFields.putUnlessEmpty(json, "namespace", request.scope());
        json.put("operation", request.operation().name());
        request.requester().writeTo(json.putObject("userInfo"));
        json.put("dryRun", request.dryRun());
        boolean connects = request.operation() == AdmissionRequest.Operation.CONNECT;
        json.set("options", connects ? NullNode.getInstance() : request.options().get());
        return json;
    }

    private static void put(ObjectNode json, GroupVersionKind kind) {
        json.put("group", kind.group()).put("version", kind.version()).put("kind", kind.kind());
    }

    private static void put(ObjectNode json, GroupVersionResource resource) {
        json.put("group", resource.group())
                .put("version", resource.version())
                .put("resource", resource.resource());
    }

    /// Whether nothing will be written.
    public boolean isDryRun() {
        return attributes.path("dryRun").asBoolean();
    }

    /// The variables of match conditions. As in Kubernetes, `namespaceObject` is null for them.
    public Map<String, Object> forExpressions() {
        Map<String, Object> variables = new HashMap<>();
        variables.put("request", attributes);
        variables.put("object", object == null ? NullNode.getInstance() : object);
        variables.put("oldObject", oldObject == null ? NullNode.getInstance() : oldObject);
        variables.put("namespaceObject", NullNode.getInstance());
        return variables;
    }
}
