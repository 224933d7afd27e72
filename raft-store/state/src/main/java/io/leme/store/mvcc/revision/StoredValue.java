package io.leme.store.mvcc.revision;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.Objects;

/// The value of a version, which is in the rows of the version or in the [ValueTable].
public sealed interface StoredValue permits StoredValue.Inline, StoredValue.InEvent, SeparateValue {
    /// Reads no row.
    int length();

    /// May read a row, from the reader that the version came from, which must still be open.
    Bytes bytes();

    /// A value in the rows of its version that was skipped, and is read from its event on demand.
    record InEvent(Reader rows, long mod, long sub, int length) implements StoredValue {
        @Override
        public Bytes bytes() {
            Bytes key = EventRow.key(mod, sub);
            Bytes event =
                    Objects.requireNonNull(rows.get(Table.REVISIONS, key), "an event is gone");
            return EventRow.version(key, event.toBuffer(), rows).value();
        }
    }

    /// A value in the rows of its version.
    record Inline(Bytes bytes) implements StoredValue {
        @Override
        public int length() {
            return bytes.length();
        }
    }
}
