package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.codec.JsonEquality;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Validates a change of the `spec` of a pod, of which few fields may change. [PodSubresources]
/// checks those that have a subresource.
final class PodUpdateValidation {
    private static final String IMMUTABLE =
            "pod updates may not change fields other than `spec.containers[*].image`,"
                    + "`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,"
                    + "`spec.tolerations` (only additions to existing tolerations),"
                    + "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was "
                    + "previously negative)";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final List<String> MUTABLE =
            List.of(
                    "activeDeadlineSeconds",
                    "tolerations",
                    "ephemeralContainers",
                    "nodeName",
                    "schedulingGates",
                    "resources");
    private static final List<String> MUTABLE_IN_CONTAINERS = List.of("image", "resources");

    private PodUpdateValidation() {}

    static void check(ValidatedField spec, JsonNode before) {
        if (spec.value().equals(before)) {
            return;
        }
        for (String list : PodRules.CONTAINER_LISTS) {
            if (spec.at(list).value().size() != before.path(list).size()) {
                spec.at(list).forbidden("pod updates may not add or remove containers");
                return;
            }
        }
        deadline(spec.at("activeDeadlineSeconds"), before.path("activeDeadlineSeconds"));
        tolerations(spec.at("tolerations"), before.path("tolerations"));
        gates(spec.at("schedulingGates"), before.path("schedulingGates"));
        ObjectNode fixed = without(spec.value(), MUTABLE, MUTABLE_IN_CONTAINERS);
        ObjectNode fixedBefore = without(before, MUTABLE, MUTABLE_IN_CONTAINERS);
        if (!before.path("schedulingGates").isEmpty()) {
            nodeChoice(spec, before);
            removeNodeChoice(fixed);
            removeNodeChoice(fixedBefore);
        }
        if (!fixed.equals(fixedBefore)) {
            refuse(spec, fixedBefore, fixed);
        }
    }

    /// Adds the error for a change of an immutable field, which shows the first such change.
    static void refuse(ValidatedField spec, JsonNode before, JsonNode after) {
        spec.forbidden(IMMUTABLE + "\n" + firstChange(spec.with(after), before));
    }

    private static String firstChange(ValidatedField field, JsonNode before) {
        JsonNode after = field.value();
        if (before.isObject() && after.isObject()) {
            Set<String> names = new TreeSet<>();
            before.fieldNames().forEachRemaining(names::add);
            after.fieldNames().forEachRemaining(names::add);
            for (String name : names) {
                if (!after.path(name).equals(before.path(name))) {
                    return firstChange(field.at(name), before.path(name));
                }
            }
        }
        for (int i = 0; after.isArray() && i < after.size(); i++) {
            if (!after.get(i).equals(before.path(i))) {
                return firstChange(field.elements().get(i), before.path(i));
            }
        }
        return "@@ " + field.path() + " @@\n-" + before + "\n+" + after;
    }

    /// A copy of a pod's `spec` without some of its fields, and some of each container.
    static ObjectNode without(JsonNode spec, List<String> fields, List<String> ofContainers) {
        ObjectNode rest = spec.isObject() ? spec.deepCopy() : JsonNodeFactory.instance.objectNode();
        for (String list : PodRules.CONTAINER_LISTS) {
            rest.path(list).forEach(container -> ((ObjectNode) container).remove(ofContainers));
        }
        return rest.remove(fields);
    }

    static void removeNodeChoice(ObjectNode spec) {
        spec.remove("nodeSelector");
        spec.withObjectProperty("affinity").remove("nodeAffinity");
    }

    /// A pod with scheduling gates may be restricted to fewer nodes.
    private static void nodeChoice(ValidatedField spec, JsonNode before) {
        ValidatedField selector = spec.at("nodeSelector");
        if (!selector.value().properties().containsAll(before.path("nodeSelector").properties())) {
            selector.invalid(
                    "only additions to spec.nodeSelector are allowed (no mutations or deletions)");
        }
        ValidatedField terms =
                spec.at("affinity").at("nodeAffinity").at(REQUIRED).at("nodeSelectorTerms");
        JsonNode old = before.at("/affinity/nodeAffinity/" + REQUIRED + "/nodeSelectorTerms");
        if (!old.isEmpty() && old.size() != terms.value().size()) {
            terms.invalid("no additions/deletions to non-empty NodeSelectorTerms list are allowed");
            return;
        }
        List<ValidatedField> elements = terms.elements();
        for (int i = 0; i < old.size(); i++) {
            if (!narrows(elements.get(i).value(), old.get(i))) {
                elements.get(i).invalid("only additions are allowed (no mutations or deletions)");
            }
        }
    }

    /// An empty term matches no node, so nothing may be added to it.
    private static boolean narrows(JsonNode term, JsonNode before) {
        for (Map.Entry<String, JsonNode> list : before.properties()) {
            for (int i = 0; i < list.getValue().size(); i++) {
                if (!list.getValue().get(i).equals(term.path(list.getKey()).path(i))) {
                    return false;
                }
            }
        }
        return !before.isEmpty() || term.isEmpty();
    }

    /// The deadline may only be shortened.
    private static void deadline(ValidatedField deadline, JsonNode before) {
        if (!before.isNumber()) {
            return;
        }
        if (!deadline.isPresent()) {
            deadline.invalid("must not update from a positive integer to nil value");
        } else if (deadline.number() > before.asLong()) {
            deadline.invalid("must be less than or equal to previous value");
        }
    }

    /// Existing tolerations stay; only their time may change.
    private static void tolerations(ValidatedField tolerations, JsonNode before) {
        Set<String> now = new HashSet<>();
        tolerations.value().forEach(each -> now.add(withoutSeconds(each)));
        for (JsonNode each : before) {
            if (!now.contains(withoutSeconds(each))) {
                tolerations.forbidden(
                        "existing toleration can not be modified except its tolerationSeconds");
                return;
            }
        }
    }

    private static String withoutSeconds(JsonNode toleration) {
        return JsonEquality.key(
                ((ObjectNode) toleration.deepCopy()).remove(List.of("tolerationSeconds")));
    }

    private static void gates(ValidatedField gates, JsonNode before) {
        Set<String> known = new HashSet<>();
        before.forEach(each -> known.add(each.path("name").asText("")));
        for (ValidatedField gate : gates.elements()) {
            String name = gate.at("name").text();
            if (!known.contains(name)) {
                gate.at("name")
                        .forbidden(
                                "only deletion is allowed, but found new scheduling gate '"
                                        + name
                                        + "'");
            }
        }
    }
}
