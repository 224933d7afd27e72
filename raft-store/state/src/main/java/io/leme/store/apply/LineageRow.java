package io.leme.store.apply;

import io.leme.store.base.Bytes;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// The [Lineage] as of the entry that has last extended it: key `lineage` of [Table#META]. No
/// command reads it, and earlier releases carry it along unread.
final class LineageRow {
    private static final Bytes KEY = Bytes.utf8("lineage");

    private LineageRow() {}

    /// Ignores the row of the cluster from which this state was restored. That has another origin,
    /// or else is ahead of the state until the first term replaces it.
    static Lineage read(Reader rows) {
        long origin = OriginRow.read(rows);
        long applied = StatePosition.read(rows).appliedIndex();
        return Optional.ofNullable(rows.get(Table.META, KEY))
                .flatMap(Lineage::decode)
                .filter(row -> row.origin() == origin && row.last().index() <= applied)
                .orElse(new Lineage(origin, List.of(), LogPosition.NONE));
    }

    /// As [Lineage#extendedBy].
    ///
    /// @return whether the row changes
    static boolean extend(
            Batch batch, Lineage before, LogPosition entry, ByteBuffer commands, long revision) {
        Optional<Lineage> after = before.extendedBy(entry, commands, revision);
        after.ifPresent(lineage -> batch.put(Table.META, KEY, lineage.encode()));
        return after.isPresent();
    }

    /// The last entry that a state has applied, at which its lineage ends.
    static LogPosition end(StatePosition position) {
        return new LogPosition(position.appliedTerm(), position.appliedIndex());
    }
}
