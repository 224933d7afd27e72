package io.leme.gateway.authz.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.LabelRequirement;
import java.util.Set;

/// Writes the `spec` of the SubjectAccessReview for an action.
final class AccessReviewSpec {
    private AccessReviewSpec() {}

    /// The spec as match conditions see it: in `v1`, and with its empty fields.
    static ObjectNode of(User user, Action action) {
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        switch (action) {
            case Action.OnPath(String verb, String path) ->
                    spec.putObject("nonResourceAttributes").put("path", path).put("verb", verb);
            case Action.OnResource resource ->
                    write(resource, spec.putObject("resourceAttributes"));
        }
        spec.put("user", user.name());
        user.groups().forEach(spec.putArray("groups")::add);
        ObjectNode extra = spec.putObject("extra");
        user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
        return spec.put("uid", user.uid());
    }

    /// The spec as it is sent: without empty fields, and in `v1beta1` with the groups in `group`.
    static ObjectNode inVersion(ObjectNode spec, String version) {
        ObjectNode sent = spec.deepCopy();
        if (version.equals("v1beta1")) {
            sent.set("group", sent.remove("groups"));
        }
        if (sent.get("resourceAttributes") instanceof ObjectNode attributes) {
            attributes.removeIf(AccessReviewSpec::isEmpty);
            for (JsonNode requirement : attributes.at("/labelSelector/requirements")) {
                ((ObjectNode) requirement).removeIf(AccessReviewSpec::isEmpty);
            }
        }
        return sent.removeIf(AccessReviewSpec::isEmpty);
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isEmpty() && value.asText("").isEmpty();
    }

    private static void write(Action.OnResource action, ObjectNode attributes) {
        attributes
                .put("namespace", action.namespace())
                .put("verb", action.verb())
                .put("group", action.group())
                .put("version", action.version())
                .put("resource", action.resource())
                .put("subresource", action.subresource())
                .put("name", action.name());
        for (FieldRequirement each : action.selectors().fields().requirements()) {
            add(
                    attributes.withObjectProperty("fieldSelector"),
                    each.field(),
                    each.equal() ? "In" : "NotIn",
                    Set.of(each.value()));
        }
        ObjectNode labels = attributes.objectNode();
        for (LabelRequirement each : action.selectors().labels().requirements()) {
            switch (each) {
                case LabelRequirement.In(var key, var values) -> add(labels, key, "In", values);
                case LabelRequirement.NotIn(var key, var values) ->
                        add(labels, key, "NotIn", values);
                case LabelRequirement.Exists(var key) -> add(labels, key, "Exists", Set.of());
                case LabelRequirement.DoesNotExist(var key) ->
                        add(labels, key, "DoesNotExist", Set.of());
                case LabelRequirement.Compared _ -> {
                    // Reviews have no such operator. Without it, a wider permission is asked for.
                }
            }
        }
        if (!labels.isEmpty()) {
            attributes.set("labelSelector", labels);
        }
    }

    private static void add(ObjectNode selector, String key, String operator, Set<String> values) {
        ObjectNode requirement = selector.withArrayProperty("requirements").addObject();
        requirement.put("key", key).put("operator", operator);
        values.stream().sorted().forEach(requirement.putArray("values")::add);
    }
}
