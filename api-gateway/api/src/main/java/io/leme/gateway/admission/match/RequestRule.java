package io.leme.gateway.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.TextList;
import java.util.List;

/// The requests that a webhook or a policy applies to: the `RuleWithOperations` of Kubernetes. Each
/// list may contain `*`.
///
/// @param resources `RESOURCE` or `RESOURCE/SUBRESOURCE`
/// @param names of the objects; empty for all, as in each rule of a webhook
/// @param scope `Cluster`, `Namespaced` or `*`
public record RequestRule(
        List<String> operations,
        List<String> groups,
        List<String> versions,
        List<String> resources,
        List<String> names,
        String scope) {
    private static final String ANY = "*";

    public static RequestRule of(JsonNode rule) {
        return new RequestRule(
                TextList.of(rule.path("operations")),
                TextList.of(rule.path("apiGroups")),
                TextList.of(rule.path("apiVersions")),
                TextList.of(rule.path("resources")),
                TextList.of(rule.path("resourceNames")),
                rule.path("scope").asText(ANY));
    }

    /// @param resource of the request, or another one that serves the same objects
    public boolean matches(AdmissionRequest request, GroupVersionResource resource) {
        return has(operations, request.operation().name())
                && has(groups, resource.group())
                && has(versions, resource.version())
                && resources.stream()
                        .anyMatch(each -> matches(each, resource.resource(), request.subresource()))
                && (names.isEmpty() || names.contains(request.name()))
                && matchesScope(request);
    }

    private static boolean has(List<String> allowed, String value) {
        return allowed.contains(ANY) || allowed.contains(value);
    }

    private static boolean matches(String pattern, String resource, String subresource) {
        int slash = pattern.indexOf('/');
        String main = slash < 0 ? pattern : pattern.substring(0, slash);
        String sub = slash < 0 ? "" : pattern.substring(slash + 1);
        return (main.equals(ANY) || main.equals(resource))
                && (sub.equals(ANY) || sub.equals(subresource));
    }

    private boolean matchesScope(AdmissionRequest request) {
        boolean inNamespace = !request.namespace().isEmpty() && !request.isOfNamespace();
        return switch (scope) {
            case "Namespaced" -> inNamespace;
            case "Cluster" -> !inNamespace;
            default -> true;
        };
    }
}
