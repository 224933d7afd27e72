package io.leme.store.service.maintenance;

import java.util.List;

/// The status of this member (etcd: `StatusResponse`). Sizes are in bytes; `leader` is 0 when none
/// is known; `errors` are texts for people.
public record LocalMemberStatus(
        long databaseSize,
        long databaseSizeInUse,
        long quota,
        long leader,
        long committedIndex,
        long appliedIndex,
        long term,
        List<String> errors) {
    public LocalMemberStatus {
        errors = List.copyOf(errors);
    }
}
