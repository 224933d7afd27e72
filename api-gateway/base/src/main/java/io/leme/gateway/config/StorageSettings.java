package io.leme.gateway.config;

import io.leme.machinery.meta.GroupResource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How and where objects are stored.
///
/// @param protobuf whether built-in kinds are written as protobuf, and not as JSON
/// @param overrides the endpoints of the stores of some resources; the resource `*` stands for all
///   of its group
/// @param eventTtl how long an event lasts after its last change; zero for no limit
/// @param leaseReuse how long further events get the lease of an earlier one
/// @param compactionInterval zero if the gateway does not compact
/// @param cachesObjects false if only configuration is kept on the heap
/// @param indexFolder for the indexes of large kinds; empty to keep them in memory
/// @param history what compaction leaves in the main store
public record StorageSettings(
        EncryptionSettings encryption,
        boolean protobuf,
        Map<GroupResource, List<String>> overrides,
        Duration eventTtl,
        Duration leaseReuse,
        Duration compactionInterval,
        boolean cachesObjects,
        Optional<Path> indexFolder,
        HistoryRetention history) {
    public StorageSettings {
        overrides = Map.copyOf(overrides);
    }

    public StorageSettings with(EncryptionSettings other) {
        return new StorageSettings(
                other,
                protobuf,
                overrides,
                eventTtl,
                leaseReuse,
                compactionInterval,
                cachesObjects,
                indexFolder,
                history);
    }

    /// The endpoints of the store of a resource; empty for the main store.
    public Optional<List<String>> overrideOf(GroupResource resource) {
        return Optional.ofNullable(overrides.get(resource))
                .or(() ->
                        Optional.ofNullable(
                                overrides.get(new GroupResource(resource.group(), "*"))));
    }
}
