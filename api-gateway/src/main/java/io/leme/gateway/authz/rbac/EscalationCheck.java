package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.authn.User;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.meta.GroupVersionResource;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.status.ApiErrors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Prevents privilege escalation, as kube-apiserver does. The author of a role needs all of its
/// permissions, or the verb `escalate` on it; the author of a binding needs the permissions of its
/// role, or the verb `bind` on it.
public final class EscalationCheck implements AdmissionPlugin {
    /// The fields that determine granted permissions. Labels are among them, because aggregated
    /// roles select by label.
    private static final List<String> GRANTING_FIELDS =
            List.of("/metadata/labels", "/rules", "/aggregationRule", "/roleRef", "/subjects");

    private static final String AGGREGATION_RULE = "aggregationRule";

    private final Authorizer authorizer;
    private final ObjectLookup objects;

    public EscalationCheck(Authorizer authorizer, ObjectLookup objects) {
        this.authorizer = authorizer;
        this.objects = objects;
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null
                || !request.resource().group().equals(RbacResources.GROUP)
                || grantsTheSame(object, request.oldObject())) {
            return;
        }
        switch (request.resource().resource()) {
            case "roles", "clusterroles" -> checkRole(request, object);
            case "rolebindings", "clusterrolebindings" -> checkBinding(request, object);
            default -> {
                // Other resources grant no permissions.
            }
        }
    }

    private static boolean grantsTheSame(ObjectNode object, @Nullable ObjectNode before) {
        return before != null
                && GRANTING_FIELDS.stream()
                        .allMatch(field -> object.at(field).equals(before.at(field)));
    }

    /// An aggregated role may receive any rule, so its author needs all permissions.
    private void checkRole(AdmissionRequest request, ObjectNode role) {
        if (mayBypass(request, "escalate", request.resource(), request.name())) {
            return;
        }
        ObjectNode before = request.oldObject();
        boolean aggregated =
                role.has(AGGREGATION_RULE) || (before != null && before.has(AGGREGATION_RULE));
        requirePermissions(request, aggregated ? Rule.EVERYTHING : PolicyRules.of(role));
    }

    /// A binding in a namespace grants the permissions of a cluster role in that namespace only.
    private void checkBinding(AdmissionRequest request, ObjectNode binding) {
        JsonNode reference = binding.path("roleRef");
        boolean clusterRole = reference.path("kind").asText("").equals("ClusterRole");
        GroupVersionResource kind = clusterRole ? RbacResources.CLUSTER_ROLES : RbacResources.ROLES;
        String name = reference.path("name").asText("");
        if (mayBypass(request, "bind", kind, name)) {
            return;
        }
        ObjectNode role =
                objects.find(kind, new NamespacedName(clusterRole ? "" : request.namespace(), name))
                        .orElseThrow(() -> ApiErrors.notFound(kind.groupResource(), name));
        requirePermissions(request, PolicyRules.of(role));
    }

    /// Only rules count. What webhooks and the node authorizer allow depends on the single request,
    /// and can't be handed on.
    private void requirePermissions(AdmissionRequest request, List<Rule> rules) {
        User user = request.requester().user();
        List<Rule> held = authorizer.rules(user, request.namespace());
        List<Action> missing =
                rules.stream()
                        .flatMap(rule -> PolicyRules.actions(rule, request.namespace()).stream())
                        .filter(action -> held.stream().noneMatch(rule -> rule.allows(action)))
                        .toList();
        if (!missing.isEmpty()) {
            String groups =
                    user.groups().stream()
                            .map(EscalationCheck::quoted)
                            .collect(Collectors.joining(" ", "[", "]"));
            throw ApiErrors.forbidden(
                    request.resource().groupResource(),
                    request.name(),
                    ("user %s (groups=%s) is attempting to grant RBAC permissions not currently"
                                    + " held:\n%s")
                            .formatted(quoted(user.name()), groups, describe(missing)));
        }
    }

    /// Whether the author may use a verb that replaces the permissions themselves.
    private boolean mayBypass(
            AdmissionRequest request, String verb, GroupVersionResource kind, String role) {
        var action =
                new Action.OnResource(
                        verb, RbacResources.GROUP, kind.resource(), "", request.namespace(), role);
        return authorizer.decide(request.requester().user(), action) instanceof Decision.Allowed;
    }

    /// Describes the missing permissions, with one line for all verbs on the same resource.
    private static String describe(List<Action> missing) {
        Map<String, List<String>> verbs = new LinkedHashMap<>();
        for (Action action : missing) {
            switch (action) {
                case Action.OnResource missingAction ->
                        verbs.computeIfAbsent(describe(missingAction), _ -> new ArrayList<>())
                                .add(quoted(missingAction.verb()));
                case Action.OnPath(String verb, String path) ->
                        verbs.computeIfAbsent(
                                        "NonResourceURLs:[" + quoted(path) + "]",
                                        _ -> new ArrayList<>())
                                .add(quoted(verb));
            }
        }
        return verbs.entrySet().stream()
                .map(each ->
                        "{%s, Verbs:[%s]}"
                                .formatted(each.getKey(), String.join(" ", each.getValue())))
                .collect(Collectors.joining("\n"));
    }

    private static String describe(Action.OnResource missingAction) {
        String subresource =
                missingAction.subresource().isEmpty() ? "" : "/" + missingAction.subresource();
        String names =
                missingAction.name().isEmpty()
                        ? ""
                        : ", ResourceNames:[" + quoted(missingAction.name()) + "]";
        return "APIGroups:[%s], Resources:[%s]%s"
                .formatted(
                        quoted(missingAction.group()),
                        quoted(missingAction.resource() + subresource),
                        names);
    }

    private static String quoted(String text) {
        return "\"" + text + "\"";
    }
}
