package io.leme.store.storage;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A batch that may be written in parts, and still takes effect as a whole or not at all. Each part
/// but the last has an *undo row*, with which [#rollBack] removes it after a crash. Meanwhile the
/// format is [StateFormat#UNFINISHED], so that no release opens the state without doing that.
///
/// An undo row is in [Table#META], under `undo/` and the number of its part (8 bytes). It lists the
/// changed rows: the number of the table, the key, whether there was a value, and that value.
///
/// Used by one thread.
public final class SplitBatch implements Batch {
    private static final Bytes UNDO = Bytes.utf8("undo/");

    private final Backend backend;
    private final Runnable beforePart;
    private final List<Replaced> replaced = new ArrayList<>();
    private Batch part;
    private long writtenParts;
    private Bytes formatRow = Bytes.EMPTY;

    private record Replaced(Table table, Bytes key, @Nullable Bytes value) {}

    /// @param beforePart runs before each part but the last, whose rows no reader may see yet
    public SplitBatch(Backend backend, Runnable beforePart) {
        this.backend = backend;
        this.beforePart = beforePart;
        this.part = backend.newBatch();
    }

    /// Has to be called for each row that is changed before a [#writePart].
    ///
    /// @param value that in the backend; null if there is none
    void replaces(Table table, Bytes key, @Nullable Bytes value) {
        replaced.add(new Replaced(table, key, value));
    }

    void writePart() {
        beforePart.run();
        if (writtenParts == 0) {
            formatRow = StateFormat.row(StateFormat.of(backend));
            replaces(Table.META, StateFormat.KEY, formatRow);
        }
        var undo = new ArrayOutput(Long.BYTES * replaced.size());
        for (Replaced row : replaced) {
            undo.octet(row.table.number());
            undo.sized(row.key);
            undo.flag(row.value != null);
            if (row.value != null) {
                undo.sized(row.value);
            }
        }

        replaced.clear();
        part.put(Table.META, UNDO.withFixed64(writtenParts++), undo.toBytes());
        part.put(Table.META, StateFormat.KEY, StateFormat.row(StateFormat.UNFINISHED));
        backend.write(part);
        part = backend.newBatch();

        // A later change of the format overrides this one.
        part.put(Table.META, StateFormat.KEY, formatRow);
    }

    /// Returns the last part, which the caller writes.
    public Batch lastPart() {
        for (long number = 0; number < writtenParts; number++) {
            part.delete(Table.META, UNDO.withFixed64(number));
        }
        return part;
    }

    /// Removes the parts of a batch that a crash has interrupted, the latest first. So it may be
    /// interrupted itself.
    public static void rollBack(Backend backend) {
        if (StateFormat.of(backend) != StateFormat.UNFINISHED) {
            return;
        }
        long parts = 0;
        while (backend.get(Table.META, UNDO.withFixed64(parts)) != null) {
            parts++;
        }
        while (parts > 0) {
            Bytes key = UNDO.withFixed64(--parts);
            Batch batch = backend.newBatch();
            var undo = new ByteInput(Objects.requireNonNull(backend.get(Table.META, key)));
            while (undo.hasMore()) {
                Table table = tableOf(undo.octet());
                Bytes row = undo.sized();
                if (undo.flag()) {
                    batch.put(table, row, undo.sized());
                } else {
                    batch.delete(table, row);
                }
            }
            batch.delete(Table.META, key);
            backend.write(batch);
        }
    }

    private static Table tableOf(int number) {
        return Stream.of(Table.values())
                .filter(table -> table.number() == number)
                .findAny()
                .orElseThrow();
    }

    @Override
    public void put(Table table, Bytes key, Bytes value) {
        part.put(table, key, value);
    }

    @Override
    public void put(Table table, Bytes key, ByteSource value) {
        part.put(table, key, value);
    }

    @Override
    public void delete(Table table, Bytes key) {
        part.delete(table, key);
    }

    @Override
    public void deleteRange(Table table, Bytes from, Bytes until) {
        throw new UnsupportedOperationException("the deletion of a range can't be undone");
    }
}
