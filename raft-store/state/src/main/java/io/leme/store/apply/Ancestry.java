package io.leme.store.apply;

import io.leme.store.base.Bytes;
import io.leme.store.consensus.Lineage;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.Optional;

/// Where a state comes from, which tells whether it is a later one of the same history as another.
///
/// @param lineage [Lineage#NONE] for a database of etcd, of which only the revision is known
/// @param parent that of the state from which the cluster was restored: key `parent` of
///   [Table#META]. No command reads it, and earlier releases carry it along unread.
public record Ancestry(Lineage lineage, Lineage parent, long revision) {
    private static final Bytes PARENT = Bytes.utf8("parent");

    /// Reads only single rows of [Table#META].
    public static Ancestry of(Reader rows) {
        var position = StatePosition.read(rows);
        return new Ancestry(
                LineageRow.read(rows).at(LineageRow.end(position)),
                Optional.ofNullable(rows.get(Table.META, PARENT))
                        .flatMap(Lineage::decode)
                        .orElse(Lineage.NONE),
                position.revision());
    }

    /// Records a state that is about to be restored as the parent of the next one.
    static void branch(Reader rows, Batch batch) {
        batch.put(Table.META, PARENT, of(rows).lineage.encode());
    }

    public Ancestry withoutParent() {
        return new Ancestry(lineage, Lineage.NONE, revision);
    }

    /// Whether this state, or the one from which it was restored, has all writes of `earlier`.
    public boolean continues(Ancestry earlier) {
        return revision >= earlier.revision
                && (lineage.equals(Lineage.NONE)
                        || reaches(lineage, earlier.lineage)
                        || reaches(parent, earlier.lineage));
    }

    private static boolean reaches(Lineage later, Lineage earlier) {
        return !later.contradicts(earlier) && later.last().index() >= earlier.last().index();
    }
}
