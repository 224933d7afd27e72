package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Prevents privilege escalation, as kube-apiserver does. The author of a role needs all of its
/// permissions, or the verb `escalate` on it; the author of a binding needs the permissions of its
/// role, or the verb `bind` on it.
public record EscalationCheck(Authorizer authorizer, ObjectLookup objects)
        implements AdmissionPlugin {
    /// The fields that the garbage collector or the server changes. Any other needs permission.
    private static final List<String> NEUTRAL_METADATA =
            List.of("finalizers", "managedFields", "ownerReferences", "selfLink");

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null
                || !request.resource().group().equals(RbacResources.GROUP)
                || changesOnlyNeutralFields(object, request.oldObject())) {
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

    private static boolean changesOnlyNeutralFields(
            ObjectNode object, @Nullable ObjectNode before) {
        return before != null && withoutNeutralFields(object).equals(withoutNeutralFields(before));
    }

    private static ObjectNode withoutNeutralFields(ObjectNode object) {
        ObjectNode rest = object.deepCopy();
        ObjectMeta.of(rest).writable().remove(NEUTRAL_METADATA);
        return rest;
    }

    /// An aggregated role may receive any rule, so its author needs all permissions.
    private void checkRole(AdmissionRequest request, ObjectNode role) {
        if (mayBypass(request, "escalate", request.resource(), nameInUrl(request))) {
            return;
        }
        RuleCoverage held = heldRules(request);
        requirePermissions(request, held, PolicyRules.of(role));
        boolean aggregated = isAggregated(role) || isAggregated(request.oldObject());
        if (aggregated && !held.uncovered(Rule.EVERYTHING).isEmpty()) {
            throw request.forbidden(
                    "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    /// A POST is authorized without a name, so a rule with names doesn't apply to it.
    private static String nameInUrl(AdmissionRequest request) {
        boolean posted =
                request.operation() == AdmissionRequest.Operation.CREATE && !request.isUpsert();
        return posted ? "" : request.name();
    }

    private static boolean isAggregated(@Nullable ObjectNode role) {
        return role != null && !role.at("/aggregationRule/clusterRoleSelectors").isEmpty();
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
        requirePermissions(request, heldRules(request), PolicyRules.of(role));
    }

    /// Only rules count. What webhooks and the node authorizer allow depends on the single request,
    /// and can't be handed on.
    private RuleCoverage heldRules(AdmissionRequest request) {
        return new RuleCoverage(authorizer.rules(request.requester(), request.namespace()));
    }

    private static void requirePermissions(
            AdmissionRequest request, RuleCoverage held, List<Rule> rules) {
        List<Rule> uncovered = held.uncovered(rules);
        if (RuleCoverage.exceedLimit(uncovered)) {
            throw request.forbidden(
                    ("the role has more than %d combinations of verbs, groups,"
                                    + " resources and names to compare with those of the user")
                            .formatted(RuleCoverage.MAX_PERMISSIONS));
        }
        List<Rule> missing = held.missing(uncovered);
        if (!missing.isEmpty()) {
            User user = request.requester();
            throw request.forbidden(
                    ("user %s (groups=%s) is attempting to grant RBAC permissions not"
                                    + " currently held:\n%s")
                            .formatted(
                                    GoText.quoted(user.name()),
                                    GoText.quoted(user.groups()),
                                    PermissionText.of(missing)));
        }
    }

    /// Whether the author may use a verb that replaces the permissions themselves.
    private boolean mayBypass(
            AdmissionRequest request, String verb, GroupVersionResource kind, String role) {
        var action =
                new Action.OnResource(
                        verb, RbacResources.GROUP, kind.resource(), "", request.namespace(), role);
        return authorizer.decide(request.requester(), action) instanceof Decision.Allowed;
    }

    /// Describes missing permissions as kube-apiserver does: in sorted lines, one for all verbs on
    /// the same objects, and one for each verb on a path.
    private static final class PermissionText {
        /// Each line repeats values of the role, so all of them can be far longer than the request.
        private static final int MAX_CHARS = 128 * 1024;

        private PermissionText() {}

        /// @param permissions as [RuleCoverage] finds them
        static String of(List<Rule> permissions) {
            Map<String, List<String>> verbs = new LinkedHashMap<>();
            SortedSet<String> lines = new TreeSet<>();
            int chars = 0;
            int described = 0;
            while (described < permissions.size() && chars < MAX_CHARS) {
                Rule permission = permissions.get(described++);
                String target = target(permission);
                chars += target.length() + permission.verbs().getFirst().length();
                switch (permission) {
                    case Rule.OnResources _ ->
                            verbs.computeIfAbsent(target, _ -> new ArrayList<>())
                                    .addAll(permission.verbs());
                    case Rule.OnPaths _ -> lines.add(line(target, permission.verbs()));
                }
            }
            verbs.forEach((target, all) -> lines.add(line(target, all)));
            int others = permissions.size() - described;
            return String.join("\n", lines) + (others == 0 ? "" : "\nand " + others + " more");
        }

        private static String line(String target, List<String> verbs) {
            return "{" + target + ", Verbs:" + GoText.quoted(verbs) + "}";
        }

        private static String target(Rule permission) {
            return switch (permission) {
                case Rule.OnResources(_, var groups, var resources, var names) ->
                        "APIGroups:"
                                + GoText.quoted(groups)
                                + ", Resources:"
                                + GoText.quoted(resources)
                                + (names.isEmpty()
                                        ? ""
                                        : ", ResourceNames:" + GoText.quoted(names));
                case Rule.OnPaths(_, var paths) -> "NonResourceURLs:" + GoText.quoted(paths);
            };
        }
    }
}
