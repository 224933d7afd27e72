package io.leme.machinery.codec.compact;

/// The JSON text of an object, produced on demand instead of stored.
///
/// Threads: any.
public interface IndirectText {
    /// The text; not to be changed.
    byte[] read();

    int length();

    /// The JSON of `metadata.labels`, so that selectors need no text.
    byte[] labels();

    /// The memory that this text takes, with its share of what it has in common with others.
    int heldBytes();
}
