package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.util.Optional;
import java.util.stream.Collectors;

/// Refuses a policy or a binding whose writer may not read its parameters, because messages and
/// mutations can reveal them. kube-apiserver does so when it validates them.
public record ParameterPermissions(PolicyContext context) implements AdmissionPlugin {
    private static final String ANY = "*";

    /// A `paramKind` is checked when it changes. A `paramRef` is checked at each write, because
    /// other actions or resources of its binding can reveal the parameters too.
    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null || !request.isOfPolicy() || !request.subresource().isEmpty()) {
            return;
        }
        JsonNode spec = object.path("spec");
        ObjectNode old = request.oldObject();
        if (old == null || !old.at("/spec/paramKind").equals(spec.path("paramKind"))) {
            AdmissionPolicy.parameterKind(spec.path("paramKind"))
                    .ifPresent(kind -> requireKind(request, kind));
        }
        if (spec.path("paramRef").isObject()) {
            requireReference(request, spec.path("policyName").asText(""), spec.path("paramRef"));
        }
    }

    private void requireKind(AdmissionRequest request, GroupVersionKind kind) {
        if (!allows(request, "get", Optional.of(kind), ANY, ANY)) {
            throw request.invalid(
                    "spec.paramKind",
                    ("user %s must have \"get\" permission on all objects of the referenced"
                                    + " paramKind (kind=%s, apiVersion=%s)")
                            .formatted(
                                    describe(request.requester()), kind.kind(), kind.apiVersion()));
        }
    }

    private void requireReference(AdmissionRequest request, String policyName, JsonNode reference) {
        Optional<ObjectNode> policy = policy(request, policyName);
        Optional<GroupVersionKind> kind =
                policy.flatMap(each -> AdmissionPolicy.parameterKind(each.at("/spec/paramKind")));
        String name = reference.path("name").asText("");
        String verb = name.isEmpty() ? "list" : "get";
        if (allows(request, verb, kind, reference.path("namespace").asText(""), name)) {
            return;
        }

        String lacks =
                "user %s does not have \"%s\" permission"
                        .formatted(describe(request.requester()), verb);
        Optional<String> unknown =
                policy.isEmpty()
                        ? Optional.of("get policy " + policyName)
                        : kind.filter(each -> context.types().find(each).isEmpty())
                                .map(each ->
                                        "resolve paramKind &{%s %s}"
                                                .formatted(each.apiVersion(), each.kind()));
        throw request.invalid(
                "spec.paramRef",
                unknown.map(step ->
                                ("unable to %s to determine minimum required permissions and %s"
                                                + " for all groups, versions and resources")
                                        .formatted(step, lacks))
                        .orElse(lacks + " on the object referenced by paramRef"));
    }

    private Optional<ObjectNode> policy(AdmissionRequest binding, String name) {
        String plural = binding.resource().resource().replace("policybindings", "policies");
        return context.lookup()
                .find(
                        binding.resource().groupVersion().resource(plural),
                        new NamespacedName("", name));
    }

    /// Asks for all groups or resources where a kind is not known yet, because it may become any.
    private boolean allows(
            AdmissionRequest request,
            String verb,
            Optional<GroupVersionKind> kind,
            String namespace,
            String name) {
        String group = kind.map(GroupVersionKind::group).orElse(ANY);
        String resource =
                kind.flatMap(context.types()::find)
                        .map(type -> type.resource().resource())
                        .orElse(ANY);
        var access = new PermissionCheck.ResourceAccess(verb, group, resource, "", namespace, name);
        return context.permissions().onResource(request.requester(), access).allowed();
    }

    /// As Go prints a user.
    private static String describe(User user) {
        String extra =
                user.extra().entrySet().stream()
                        .map(each -> each.getKey() + ":[" + String.join(" ", each.getValue()) + "]")
                        .collect(Collectors.joining(" "));
        return "&{%s %s [%s] map[%s]}"
                .formatted(user.name(), user.uid(), String.join(" ", user.groups()), extra);
    }
}
