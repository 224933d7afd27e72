package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// Makes trees that cost what is read and changed in them, whatever the size of their text.
///
/// An object or an array is parsed when it is first looked into, one level at a time. While it is
/// unchanged, a copy of it shares the text, a comparison with another such part compares bytes
/// first, and [SplicedText] takes its bytes as they are.
///
/// Threads: any may read a tree that nobody changes.
public final class TextTree {
    private TextTree() {}

    /// @param text one object, without white space; shared, and not to be changed
    /// @throws io.leme.machinery.meta.status.ApiException InternalError if the text is broken, now
    ///   or when that part of it is read
    public static ObjectNode of(byte[] text) {
        var whole = new SourceText(new ContainerIndex(text), 0, text.length);
        return new TextObjectNode(new TextPart(whole, null));
    }
}
