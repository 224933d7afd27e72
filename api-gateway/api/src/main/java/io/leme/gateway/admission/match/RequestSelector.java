package io.leme.gateway.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.ServedTypes;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Selects the requests that a webhook or a policy applies to, by rules and labels.
///
/// @param rules one of them has to match
/// @param excluded none of them may match
/// @param equivalent whether a rule also matches if it names another version or group of the same
///   objects
public record RequestSelector(
        List<RequestRule> rules,
        List<RequestRule> excluded,
        boolean equivalent,
        LabelSelector namespaces,
        LabelSelector objects) {
    private static final GroupResource NAMESPACES = new GroupResource("", "namespaces");

    /// @param rules the list of rules
    /// @param holder has `matchPolicy`, `namespaceSelector` and `objectSelector`
    public static RequestSelector of(JsonNode rules, JsonNode excluded, JsonNode holder) {
        return new RequestSelector(
                rules.valueStream().map(RequestRule::of).toList(),
                excluded.valueStream().map(RequestRule::of).toList(),
                holder.path("matchPolicy").asText("Equivalent").equals("Equivalent"),
                LabelSelector.ofObject(holder.path("namespaceSelector")),
                LabelSelector.ofObject(holder.path("objectSelector")));
    }

    /// Returns the type in which the webhook or policy gets the objects; empty if the request is
    /// none of its business.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException NotFound if the namespace does not exist
    public Optional<ServedType> match(
            AdmissionRequest request, ServedTypes types, ObjectLookup lookup) {
        // Rules see the creation of a Binding, and not the update of the pod that follows from it.
        if (request.subresource().equals("binding") && request.oldObject() != null) {
            return Optional.empty();
        }
        if (!matchesObjects(request)) {
            return Optional.empty();
        }
        Optional<ServedType> type = type(rules, request, types);
        if (type.isEmpty()
                || type(excluded, request, types).isPresent()
                || !matchesNamespace(request, lookup)) {
            return Optional.empty();
        }
        return type;
    }

    /// Whether the labels of the objects and their namespace are selected, and no rule excludes the
    /// request; the other rules are not looked at.
    public boolean matchesLabels(AdmissionRequest request, ServedTypes types, ObjectLookup lookup) {
        return matchesObjects(request)
                && type(excluded, request, types).isEmpty()
                && matchesNamespace(request, lookup);
    }

    private Optional<ServedType> type(
            List<RequestRule> from, AdmissionRequest request, ServedTypes types) {
        ServedType own = new ServedType(request.resource(), request.kind());
        if (matchesAny(from, request, own)) {
            return Optional.of(own);
        }
        if (!equivalent || from.isEmpty()) {
            return Optional.empty();
        }
        List<ServedType> others = types.equivalents(request.resource());
        if (others.size() < 2) {
            return Optional.empty();
        }
        // A subresource with a kind of its own, such as Scale, has it in all versions.
        return from.stream()
                .flatMap(rule ->
                        others.stream().filter(each -> rule.matches(request, each.resource())))
                .findFirst()
                .map(other ->
                        others.contains(own)
                                ? other
                                : new ServedType(other.resource(), own.kind()));
    }

    private static boolean matchesAny(
            List<RequestRule> rules, AdmissionRequest request, ServedType type) {
        return rules.stream().anyMatch(rule -> rule.matches(request, type.resource()));
    }

    /// The options of a connection can't have labels, so no selector but the empty one matches.
    private boolean matchesObjects(AdmissionRequest request) {
        return objects.isEverything()
                || (request.operation() != AdmissionRequest.Operation.CONNECT
                        && (isSelected(request.object()) || isSelected(request.oldObject())));
    }

    private boolean isSelected(@Nullable ObjectNode object) {
        return object != null && objects.matches(object);
    }

    private boolean matchesNamespace(AdmissionRequest request, ObjectLookup lookup) {
        if (namespaces.isEverything()) {
            return true;
        }
        if (request.isOfNamespace()) {
            return namespaces.matches(selectedState(request));
        }
        return request.namespace().isEmpty() || namespaces.matches(namespace(request, lookup));
    }

    /// The namespace whose labels a selector sees. For a write through a subresource it is the
    /// stored one, because the writer could otherwise evade a rule by sending other labels.
    private static ObjectNode selectedState(AdmissionRequest request) {
        ObjectNode object = request.object();
        return object != null && request.subresource().isEmpty()
                ? object
                : Objects.requireNonNull(request.oldObject());
    }

    /// The namespace of a request for a namespaced object.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException NotFound if it does not exist
    public static ObjectNode namespace(AdmissionRequest request, ObjectLookup lookup) {
        return lookup.namespace(request.namespace())
                .orElseThrow(() -> ApiErrors.notFound(NAMESPACES, request.namespace()));
    }
}
