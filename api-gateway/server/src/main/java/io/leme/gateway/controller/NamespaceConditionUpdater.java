package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/// Collects what is left in a terminating namespace, and writes it into the conditions of its
/// status.
///
/// Threads: several add kinds at once.
final class NamespaceConditionUpdater {
    private final Map<String, Integer> resources = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> finalizers = new ConcurrentSkipListMap<>();
    private final Set<String> failures = new ConcurrentSkipListSet<>();
    private final List<GroupVersion> undiscovered = new ArrayList<>();

    /// Adds the objects that are left of a kind.
    void add(GroupResource resource, Iterable<ApiObject> objects) {
        int count = 0;
        for (ApiObject object : objects) {
            resources.put(resource.resource() + "." + resource.group(), ++count);
            object.meta().finalizers().forEach(each -> finalizers.merge(each, 1, Integer::sum));
        }
    }

    /// Adds a kind whose objects could not be deleted or read.
    void addFailure(String why) {
        failures.add(why);
    }

    /// Adds an API whose kinds are not known.
    void addUndiscovered(GroupVersion api) {
        undiscovered.add(api);
    }

    boolean isEmpty() {
        return resources.isEmpty() && failures.isEmpty() && undiscovered.isEmpty();
    }

    /// Writes the conditions into the status.
    ///
    /// @return whether they have changed
    boolean writeTo(ObjectNode namespace, Instant now) {
        ObjectNode status = namespace.withObjectProperty("status");
        JsonNode before = status.path("conditions");
        ArrayNode conditions = JsonNodeFactory.instance.arrayNode();
        conditions.add(discoveryFailure());
        conditions.add(
                Condition.of(
                        "NamespaceDeletionGroupVersionParsingFailure",
                        false,
                        "ParsedGroupVersions",
                        "All legacy kube types successfully parsed"));
        conditions.add(deletionFailure()).add(contentRemaining()).add(finalizersRemaining());
        conditions.forEach(each -> setTransitionTime((ObjectNode) each, before, now));
        status.set("conditions", conditions);
        return !conditions.equals(before);
    }

    private ObjectNode discoveryFailure() {
        String type = "NamespaceDeletionDiscoveryFailure";
        String failed =
                "Discovery failed for some groups, %d failing: %s"
                        .formatted(undiscovered.size(), undiscovered);
        return undiscovered.isEmpty()
                ? Condition.of(
                        type, false, "ResourcesDiscovered", "All resources successfully discovered")
                : Condition.of(type, true, "DiscoveryFailed", failed);
    }

    private ObjectNode deletionFailure() {
        String type = "NamespaceDeletionContentFailure";
        String deleted = "All content successfully deleted, may be waiting on finalization";
        return failures.isEmpty()
                ? Condition.of(type, false, "ContentDeleted", deleted)
                : Condition.of(type, true, "ContentDeletionFailed", String.join("; ", failures));
    }

    private ObjectNode contentRemaining() {
        String type = "NamespaceContentRemaining";
        String left = "Some resources are remaining: " + resourceCounts(resources, " has ");
        return resources.isEmpty()
                ? Condition.of(type, false, "ContentRemoved", "All content successfully removed")
                : Condition.of(type, true, "SomeResourcesRemain", left);
    }

    private ObjectNode finalizersRemaining() {
        String type = "NamespaceFinalizersRemaining";
        String finished = "All content-preserving finalizers finished";
        String left =
                "Some content in the namespace has finalizers remaining: "
                        + resourceCounts(finalizers, " in ");
        return finalizers.isEmpty()
                ? Condition.of(type, false, "ContentHasNoFinalizers", finished)
                : Condition.of(type, true, "SomeFinalizersRemain", left);
    }

    private static String resourceCounts(Map<String, Integer> counts, String word) {
        return counts.entrySet().stream()
                .map(each -> each.getKey() + word + each.getValue() + " resource instances")
                .collect(Collectors.joining(", "));
    }

    /// The transition time of a condition changes only with its status.
    private static void setTransitionTime(ObjectNode condition, JsonNode before, Instant now) {
        String since = KubernetesTime.seconds(now);
        for (JsonNode each : before) {
            boolean same =
                    each.path("type").equals(condition.path("type"))
                            && each.path("status").equals(condition.path("status"));
            if (same) {
                since = each.path("lastTransitionTime").asText(since);
            }
        }
        condition.put("lastTransitionTime", since);
    }
}
