package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which names definitions get, as the naming controller of kube-apiserver does: within a
/// group, a name of a resource or kind belongs to the definition that has asked for it first. A
/// definition is established once it has all its names, and stays so.
public final class DefinitionNames {
    private static final List<String> FIELDS =
            List.of("plural", "singular", "shortNames", "kind", "listKind");

    private final Map<Name, String> owners = new HashMap<>();

    private record Name(String group, boolean ofKind, String text) {}

    private DefinitionNames() {}

    /// Returns the definitions, each with the status that it should have, in the same order.
    static List<ApiObject> decide(List<ApiObject> definitions, Instant now) {
        // By their versions, so that all gateways decide alike, however many they have seen.
        List<ApiObject> waiting =
                definitions.stream()
                        .filter(each -> !isSettled(each.tree()))
                        .sorted(Comparator.comparingLong(ApiObject::resourceVersion))
                        .toList();
        if (waiting.isEmpty()) {
            return definitions;
        }
        var names = new DefinitionNames();
        definitions.forEach(each -> names.reserve(each.tree()));
        Map<NamespacedName, ApiObject> decided = new HashMap<>();
        for (ApiObject each : waiting) {
            ObjectNode definition = each.copy();
            names.accept(definition, now);
            names.reserve(definition);
            decided.put(each.name(), ApiObject.own(definition, each.resourceVersion()));
        }
        return definitions.stream().map(each -> decided.getOrDefault(each.name(), each)).toList();
    }

    /// Whether a definition is not served, because it has never had all its names.
    public static boolean isRefused(JsonNode definition) {
        return condition(definition, "Established").is(ConditionStatus.FALSE);
    }

    /// An established definition as it is served: with the names that it has, not those it asks
    /// for.
    static ApiObject served(ApiObject definition) {
        if (isSettled(definition.tree())) {
            return definition;
        }
        ObjectNode served = definition.copy();
        served.withObjectProperty("spec").set("names", accepted(served));
        return ApiObject.own(served, definition.resourceVersion());
    }

    private static boolean isSettled(JsonNode definition) {
        return definition.at("/spec/names").equals(definition.at("/status/acceptedNames"))
                && !isRefused(definition)
                && !condition(definition, "NamesAccepted").is(ConditionStatus.FALSE);
    }

    private static Condition condition(JsonNode definition, String type) {
        return Condition.find(definition.path("status"), type);
    }

    /// A copy of the accepted names. A new definition may show its plural, but does not have it
    /// yet.
    private static ObjectNode accepted(JsonNode definition) {
        return definition.at("/status/acceptedNames") instanceof ObjectNode names
                        && (isSettled(definition) || !definition.at("/status/conditions").isEmpty())
                ? names.deepCopy()
                : JsonNodeFactory.instance.objectNode().put("plural", "").put("kind", "");
    }

    private void reserve(ObjectNode definition) {
        ObjectNode accepted = accepted(definition);
        for (String field : FIELDS) {
            names(definition, accepted, field)
                    .forEach(name -> owners.putIfAbsent(name, ObjectMeta.of(definition).name()));
        }
    }

    private void accept(ObjectNode definition, Instant now) {
        JsonNode wanted = definition.at("/spec/names");
        ObjectNode accepted = accepted(definition);
        String own = ObjectMeta.of(definition).name();
        var naming = CustomResourceDefinitionCondition.NAMES_ACCEPTED;
        for (String field : FIELDS) {
            Set<Name> held = new HashSet<>(names(definition, accepted, field));
            List<String> taken =
                    names(definition, wanted, field).stream()
                            .filter(name ->
                                    !held.contains(name)
                                            && !owners.getOrDefault(name, own).equals(own))
                            .map(Name::text)
                            .toList();
            if (taken.isEmpty()) {
                copy(wanted, accepted, field);
            } else {
                naming = CustomResourceDefinitionCondition.conflict(field, taken);
            }
        }
        copy(wanted, accepted, "categories");
        definition.withObjectProperty("status").set("acceptedNames", accepted);
        naming.setIn(definition, now);
        if (naming.status()) {
            CustomResourceDefinitionCondition.ESTABLISHED.setIn(definition, now);
        } else if (!condition(definition, "Established").isTrue()) {
            CustomResourceDefinitionCondition.NOT_ACCEPTED.setIn(definition, now);
        }
    }

    private static List<Name> names(JsonNode definition, JsonNode names, String field) {
        String group = definition.at("/spec/group").asText("");
        boolean ofKind = field.equals("kind") || field.equals("listKind");
        JsonNode value = names.path(field);
        return (value.isArray() ? value.valueStream() : Stream.of(value))
                .map(each -> new Name(group, ofKind, each.asText("")))
                .filter(name -> !name.text().isEmpty())
                .toList();
    }

    private static void copy(JsonNode from, ObjectNode to, String field) {
        if (from.has(field)) {
            to.set(field, from.get(field).deepCopy());
        } else {
            to.remove(field);
        }
    }
}
