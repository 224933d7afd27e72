package io.leme.store.apply;

import io.leme.store.storage.Reader;
import io.leme.store.storage.StateFormat;

/// The rows about the cluster, which change rarely.
record ClusterRows(MemberRegistry members, long format, long timeline, long origin) {
    static ClusterRows of(Reader rows) {
        return new ClusterRows(
                MemberTable.read(rows),
                StateFormat.of(rows),
                TimelineRow.read(rows),
                OriginRow.read(rows));
    }
}
