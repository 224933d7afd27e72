package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.view.Condition;
import io.leme.machinery.view.ConditionStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which names definitions get, as the naming controller of kube-apiserver does: within a
/// group, a name of a resource or kind belongs to the definition that has asked for it first. A
/// definition is established once it has all its names, and stays so.
///
/// Threads: the one that builds the catalogs.
public final class DefinitionNames {
    private static final List<String> FIELDS =
            List.of("plural", "singular", "shortNames", "kind", "listKind");

    /// Maps each name to the definitions whose stored status has accepted it. A name has several
    /// holders only after a race.
    private final Map<Name, Set<String>> holders = new HashMap<>();

    private final Map<String, HeldNames> byDefinition = new HashMap<>();

    /// Holds the definitions that wait for a requested name, by group and definition name.
    private final Map<String, Map<String, Waiting>> waiting = new HashMap<>();

    private final Set<String> changedGroups = new HashSet<>();

    private record Name(String group, boolean ofKind, String text) {}

    private record HeldNames(String group, List<Name> held) {}

    /// @param outline the parts of the definition that its names depend on
    /// @param decided the status of the last decision, if there was one
    private record Waiting(ApiObject stored, ObjectNode outline, @Nullable JsonNode decided) {}

    /// The status that a stored definition should have.
    ///
    /// @param isStored whether it has that status already
    record Naming(ApiObject stored, JsonNode status, boolean isStored) {
        ObjectNode applied() {
            return stored.copy().set("status", status.deepCopy());
        }
    }

    DefinitionNames() {}

    /// Records the stored state of a definition.
    ///
    /// @return whether it has all its names; if not, the next [#decide] returns its status
    boolean put(ApiObject definition) {
        String own = definition.name().name();
        remove(own);
        ObjectNode outline = outline(definition);
        String group = outline.at("/spec/group").asText("");
        List<Name> held = held(outline);
        byDefinition.put(own, new HeldNames(group, held));
        held.forEach(name -> holders.computeIfAbsent(name, _ -> new TreeSet<>()).add(own));
        changedGroups.add(group);
        if (isSettled(outline)) {
            return true;
        }
        waiting.computeIfAbsent(group, _ -> new HashMap<>())
                .put(own, new Waiting(definition, outline, null));
        return false;
    }

    void remove(String definition) {
        HeldNames known = byDefinition.remove(definition);
        if (known == null) {
            return;
        }
        for (Name name : known.held()) {
            holders.computeIfPresent(
                    name, (_, all) -> all.remove(definition) && all.isEmpty() ? null : all);
        }
        waiting.computeIfPresent(
                known.group(),
                (_, all) -> all.remove(definition) != null && all.isEmpty() ? null : all);
        changedGroups.add(known.group());
    }

    boolean isWaiting(String definition) {
        HeldNames known = byDefinition.get(definition);
        return known != null
                && waiting.getOrDefault(known.group(), Map.of()).containsKey(definition);
    }

    /// Decides for the waiting definitions of the groups that have changed.
    ///
    /// @return the decisions that differ from the last ones
    List<Naming> decide(Instant now) {
        List<Naming> namings = new ArrayList<>();
        Map<Name, String> granted = new HashMap<>();
        for (String group : changedGroups) {
            Map<String, Waiting> ofGroup = waiting.getOrDefault(group, new HashMap<>());
            List<Waiting> inTurn = new ArrayList<>(ofGroup.values());
            // Sorting by resource version makes all gateways decide alike.
            inTurn.sort(Comparator.comparingLong(each -> each.stored().resourceVersion()));
            for (Waiting each : inTurn) {
                String own = each.stored().name().name();
                ObjectNode decided = each.outline().deepCopy();
                accept(decided, name -> ownerOf(name, granted).orElse(own).equals(own), now);
                held(decided).forEach(name -> granted.putIfAbsent(name, own));
                JsonNode status = decided.path("status");
                if (!status.equals(each.decided())) {
                    ofGroup.put(own, new Waiting(each.stored(), each.outline(), status));
                    namings.add(
                            new Naming(
                                    each.stored(),
                                    status,
                                    status.equals(each.outline().path("status"))));
                }
            }
        }
        changedGroups.clear();
        return namings;
    }

    private Optional<String> ownerOf(Name name, Map<Name, String> granted) {
        return holders.getOrDefault(name, Set.of()).stream()
                .findFirst()
                .or(() -> Optional.ofNullable(granted.get(name)));
    }

    private static ObjectNode outline(ApiObject definition) {
        ObjectNode tree = definition.tree();
        ObjectNode outline = tree.objectNode();
        outline.putObject("spec")
                .put("group", tree.at("/spec/group").asText(""))
                .set("names", tree.at("/spec/names"));
        JsonFields.copy(tree, outline, "status");
        return outline;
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

    private static List<Name> held(ObjectNode definition) {
        ObjectNode accepted = accepted(definition);
        return FIELDS.stream()
                .flatMap(field -> names(definition, accepted, field).stream())
                .toList();
    }

    private static void accept(ObjectNode definition, Predicate<Name> isAvailable, Instant now) {
        JsonNode wanted = definition.at("/spec/names");
        ObjectNode accepted = accepted(definition);
        var naming = CustomResourceDefinitionCondition.NAMES_ACCEPTED;
        for (String field : FIELDS) {
            Set<Name> held = new HashSet<>(names(definition, accepted, field));
            List<String> taken =
                    names(definition, wanted, field).stream()
                            .filter(name -> !held.contains(name) && !isAvailable.test(name))
                            .map(Name::text)
                            .toList();
            if (taken.isEmpty()) {
                JsonFields.copy(wanted, accepted, field);
            } else {
                naming = CustomResourceDefinitionCondition.conflict(field, taken);
            }
        }
        JsonFields.copy(wanted, accepted, "categories");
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
}
