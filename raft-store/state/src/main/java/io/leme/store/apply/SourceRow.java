package io.leme.store.apply;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.command.FollowChange;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.codec.FollowCodec;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.Objects;

/// Key `source` of [Table#META], from format 6 on: the fields in their order. Each staged part of a
/// snapshot has the key `staged/` and its index in 8 bytes, and the encoding of the log.
///
/// @param firstPart the index of the first staged part
/// @param parts the number of staged parts
public record SourceRow(SourceNotes notes, long firstPart, long parts) {
    static final SourceRow NONE = new SourceRow(SourceNotes.NONE, 0, 0);
    static final Bytes KEY = Bytes.utf8("source");

    static SourceRow read(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        if (row == null) {
            return NONE;
        }
        var input = new ByteInput(row);
        return new SourceRow(FollowCodec.notes(input), input.varint(), input.varint());
    }

    Bytes toRow() {
        var row = new ArrayOutput(128);
        FollowCodec.writeNotes(notes, row);
        row.varint(firstPart);
        row.varint(parts);
        return row.toBytes();
    }

    static void clear(IndexedBatch rows) {
        SourceRow row = read(rows);
        while (row.parts > 0) {
            row = row.removeLast(rows);
        }
        rows.delete(Table.META, KEY);
    }

    SourceRow append(FollowChange.Content part, IndexedBatch rows) {
        var row = new ArrayOutput(128);
        FollowCodec.writeContent(part, row);
        rows.put(Table.META, keyOf(parts), row.toBytes());
        return new SourceRow(notes, firstPart, parts + 1);
    }

    FollowChange.Content part(long offset, Reader rows) {
        return FollowCodec.content(
                new ByteInput(Objects.requireNonNull(rows.get(Table.META, keyOf(offset)))));
    }

    boolean hasWholeSnapshot(Reader rows) {
        return parts > 0
                && firstPart == 0
                && part(parts - 1, rows) instanceof FollowChange.SnapshotEnd;
    }

    SourceRow removeFirst(IndexedBatch rows) {
        rows.delete(Table.META, keyOf(0));
        return new SourceRow(notes, parts == 1 ? 0 : firstPart + 1, parts - 1);
    }

    SourceRow removeLast(IndexedBatch rows) {
        rows.delete(Table.META, keyOf(parts - 1));
        return new SourceRow(notes, firstPart, parts - 1);
    }

    private Bytes keyOf(long offset) {
        var key = new ArrayOutput(16);
        key.raw(Bytes.utf8("staged/"));
        key.fixed64(firstPart + offset);
        return key.toBytes();
    }
}
