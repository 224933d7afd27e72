package io.leme.store.apply;

import io.leme.store.consensus.Lineage;
import io.leme.store.storage.Reader;
import io.leme.store.storage.StateFormat;

/// The rows about the cluster, which change rarely.
record ClusterRows(MemberRegistry members, long format, long timeline, Lineage lineage) {
    static ClusterRows of(Reader rows) {
        return new ClusterRows(
                MemberTable.read(rows),
                StateFormat.of(rows),
                TimelineRow.read(rows),
                LineageRow.read(rows));
    }
}
