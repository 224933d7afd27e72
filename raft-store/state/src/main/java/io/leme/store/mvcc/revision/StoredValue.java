package io.leme.store.mvcc.revision;

import io.leme.store.base.Bytes;

/// The value of a version, which is in the rows of the version or in the [ValueTable].
public sealed interface StoredValue permits StoredValue.Inline, SeparateValue {
    /// Reads no row.
    int length();

    /// May read a row, from the reader that the version came from, which must still be open.
    Bytes bytes();

    /// A value in the rows of its version.
    record Inline(Bytes bytes) implements StoredValue {
        @Override
        public int length() {
            return bytes.length();
        }
    }
}
