package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Converts the field owners of a workload's replica count between the `managedFields` of the
/// workload and those of its `Scale`, where it is the only field with owners.
///
/// @param paths of the replica count in the workload, as names from the top, by apiVersion
public record ReplicasOwners(Map<String, List<String>> paths) {
    private static final String SCALE_VERSION = "autoscaling/v1";
    private static final List<String> SCALE_PATH = List.of("spec", "replicas");

    public ReplicasOwners {
        paths = Map.copyOf(paths);
    }

    /// The entries of the scale.
    ///
    /// @param workload entries of the workload
    public ArrayNode toScale(JsonNode workload) {
        List<ManagedFieldsEntry> owners = new ArrayList<>();
        for (ManagedFieldsEntry each : ManagedFieldsEntries.valid(workload)) {
            if (ownsReplicas(each)) {
                owners.add(named(each, SCALE_VERSION, each.time(), SCALE_PATH));
            }
        }
        return toJson(owners);
    }

    /// The entries of the workload after a write of its scale. A writer that owns the number as it
    /// did before keeps its entry. New owners come without a time, as in Kubernetes.
    ///
    /// @param workload entries before the write
    /// @param scale entries of the scale after it
    /// @param apiVersion in which new entries name the number; has a path
    public ArrayNode toWorkload(JsonNode workload, JsonNode scale, String apiVersion) {
        List<ManagedFieldsEntry> added = ManagedFieldsEntries.valid(scale);
        added.removeIf(each -> !each.fields().has(SCALE_PATH));
        List<ManagedFieldsEntry> owners = new ArrayList<>();
        for (ManagedFieldsEntry each : ManagedFieldsEntries.valid(workload)) {
            ManagedFieldsEntry inScale = named(each, SCALE_VERSION, each.time(), SCALE_PATH);
            if (!ownsReplicas(each) || added.removeIf(inScale::isSameAs)) {
                owners.add(each);
                continue;
            }
            FieldSet left = each.fields().minus(FieldSet.of(path(each).orElseThrow()));
            if (!left.isEmpty()) {
                owners.add(each.with(left));
            }
        }
        List<String> path = Objects.requireNonNull(paths.get(apiVersion));
        added.forEach(each -> owners.add(named(each, apiVersion, "", path)));
        return toJson(owners);
    }

    private boolean ownsReplicas(ManagedFieldsEntry owner) {
        return path(owner).filter(owner.fields()::has).isPresent();
    }

    private Optional<List<String>> path(ManagedFieldsEntry owner) {
        return Optional.ofNullable(paths.get(owner.apiVersion()));
    }

    private static ManagedFieldsEntry named(
            ManagedFieldsEntry owner, String apiVersion, String time, List<String> path) {
        return new ManagedFieldsEntry(
                owner.name(),
                owner.applies(),
                apiVersion,
                time,
                owner.subresource(),
                FieldSet.of(path));
    }

    private static ArrayNode toJson(List<ManagedFieldsEntry> owners) {
        ArrayNode entries = JsonNodeFactory.instance.arrayNode();
        owners.stream()
                .sorted(ManagedFieldsEntry.ORDER)
                .forEach(each -> entries.add(each.toJson()));
        return entries;
    }
}
