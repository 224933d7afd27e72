package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.ServedTypes;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.List;
import java.util.Optional;

/// Finds the parameters of a policy: the objects that its binding names.
record PolicyParameters(ObjectLookup lookup, ServedTypes types) {
    /// @throws EvaluationException if the kind is not served
    ServedType type(GroupVersionKind kind) throws EvaluationException {
        return types.find(kind)
                .orElseThrow(() ->
                        new EvaluationException(
                                "failed to find resource referenced by paramKind: '" + kind + "'"));
    }

    /// Returns the objects for each of which the policy is evaluated; a null node where it has no
    /// parameters.
    ///
    /// @throws EvaluationException if the binding can't be used for this request
    List<? extends JsonNode> of(
            Optional<GroupVersionKind> kind, PolicyBinding binding, AdmissionRequest request)
            throws EvaluationException {
        JsonNode reference = binding.parameters();
        if (kind.isEmpty() || !reference.isObject()) {
            return List.of(NullNode.getInstance());
        }
        ServedType type = type(kind.get());
        List<ObjectNode> found = find(type, reference, namespace(type, reference, request));
        if (found.isEmpty()
                && reference.path("parameterNotFoundAction").asText("").equals("Deny")) {
            throw new EvaluationException(
                    "no params found for policy binding with `Deny` parameterNotFoundAction");
        }
        return found;
    }

    private String namespace(ServedType type, JsonNode reference, AdmissionRequest request)
            throws EvaluationException {
        String named = reference.path("namespace").asText("");
        if (!types.isNamespaced(type)) {
            if (!named.isEmpty()) {
                throw new EvaluationException(
                        "paramRef.namespace must not be provided for a cluster-scoped `paramKind`");
            }
            return "";
        }
        String namespace = named.isEmpty() ? request.scope() : named;
        if (namespace.isEmpty()) {
            throw new EvaluationException(
                    "cannot use namespaced paramRef in policy binding that matches cluster-scoped"
                            + " resources");
        }
        return namespace;
    }

    private List<ObjectNode> find(ServedType type, JsonNode reference, String namespace) {
        String name = reference.path("name").asText("");
        if (!name.isEmpty()) {
            return lookup.find(type.resource(), new NamespacedName(namespace, name)).stream()
                    .toList();
        }
        LabelSelector selector = LabelSelector.ofObject(reference.path("selector"));
        return lookup.all(type.resource(), namespace).stream().filter(selector::matches).toList();
    }
}
