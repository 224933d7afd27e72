package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Compares a stored role or binding with the standard one of its name, as kube-apiserver does at
/// its start. What it lacks is added, and what others have added stays.
///
/// @param stored not changed
/// @param standard not changed
record RoleReconciliation(ObjectNode stored, ObjectNode standard) {
    /// Annotation that forbids changes to a role or binding if it is `false`.
    static final String AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate";

    private static final String AGGREGATION_RULE = "aggregationRule";

    /// Whether an administrator has exempted a standard role or binding from updates.
    static boolean isProtected(ObjectNode object) {
        return ObjectMeta.of(object).annotations().getOrDefault(AUTOUPDATE, "").equals("false");
    }

    /// A binding to another role is replaced, because the standard subjects would get that role.
    boolean needsReplacement() {
        return !isProtected(stored) && !stored.path("roleRef").equals(standard.path("roleRef"));
    }

    /// The stored object with what it lacks; unchanged if it is protected or needs replacement.
    ObjectNode completed() {
        ObjectNode completed = stored.deepCopy();
        if (isProtected(stored) || needsReplacement()) {
            return completed;
        }
        for (String map : List.of("annotations", "labels")) {
            ObjectNode entries = ObjectMeta.of(completed).writable().withObjectProperty(map);
            standard.path("metadata").path(map).forEachEntry(entries::putIfAbsent);
        }
        var held = new RuleCoverage(PolicyRules.of(stored));
        held.missing(held.uncovered(PolicyRules.of(standard)))
                .forEach(
                        rule -> completed.withArrayProperty("rules").add(PolicyRules.toJson(rule)));
        addElements(completed, "/subjects");
        addElements(completed, "/" + AGGREGATION_RULE + "/clusterRoleSelectors");
        if (!standard.has(AGGREGATION_RULE)) {
            completed.remove(AGGREGATION_RULE);
        }
        return completed;
    }

    private void addElements(ObjectNode completed, String pointer) {
        Set<JsonNode> present = new HashSet<>();
        stored.at(pointer).forEach(present::add);
        for (JsonNode element : standard.at(pointer)) {
            if (!present.contains(element)) {
                completed.withArray(pointer).add(element.deepCopy());
            }
        }
    }
}
