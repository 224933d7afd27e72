package io.leme.store.base;

import java.util.Collection;

/// The target of binary rows and log entries.
///
/// The same code writes to [CountingOutput] to determine a size, and to [ArrayOutput] to fill an
/// array of that size, so the two cannot disagree.
public interface ByteOutput {
    void octet(int value);

    /// An unsigned base-128 number of 1 to 10 bytes, least significant group first, as in protobuf.
    /// A negative number takes 10 bytes.
    void varint(long value);

    /// Eight bytes, most significant first, so that non-negative numbers are sorted by their bytes.
    void fixed64(long value);

    /// The bytes alone, without a length.
    void raw(Bytes bytes);

    /// A length and the bytes.
    default void sized(Bytes bytes) {
        varint(bytes.length());
        raw(bytes);
    }

    /// A length and the text in UTF-8.
    default void text(String text) {
        sized(Bytes.utf8(text));
    }

    /// A count and the texts.
    default void texts(Collection<String> texts) {
        varint(texts.size());
        for (String text : texts) {
            text(text);
        }
    }

    default void flag(boolean value) {
        octet(value ? 1 : 0);
    }
}
