package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The JSON of an unchanged part of a [TextTree]. Two are equal if their bytes are. It refers to
/// the text of the whole tree, so it must not be retained.
///
/// Threads: any.
public final class SourceText {
    private final ContainerIndex index;
    private final int from;
    private final int to;
    private final int depth;

    SourceText(ContainerIndex index, int from, int to) {
        this(index, from, to, 0);
    }

    private SourceText(ContainerIndex index, int from, int to, int depth) {
        this.index = index;
        this.from = from;
        this.to = to;
        this.depth = depth;
    }

    /// Null for a part that was changed, and for all other nodes.
    public static @Nullable SourceText of(@Nullable JsonNode node) {
        if (node instanceof TextObjectNode object) {
            return object.part().unchanged();
        }
        return node instanceof TextArrayNode array ? array.part().unchanged() : null;
    }

    /// Whether two nodes are known to be equal without a look into them. If not, they still may be.
    @SuppressWarnings("ReferenceEquality") // A node is equal to itself.
    public static boolean same(@Nullable JsonNode left, @Nullable JsonNode right) {
        SourceText text = of(left);
        return left == right || (text != null && text.equals(of(right)));
    }

    public int length() {
        return to - from;
    }

    /// A cursor at the beginning of this part.
    public JsonCursor cursor() {
        return new JsonCursor(index.text(), from);
    }

    ByteBuffer bytes() {
        return ByteBuffer.wrap(index.text(), from, length());
    }

    /// The number of parts around this one.
    int depth() {
        return depth;
    }

    TextDigest digest() {
        return index.digest(from, to);
    }

    /// The part that begins at a cursor, which is moved behind it.
    SourceText inner(JsonCursor cursor) {
        int start = cursor.position();
        index.skip(cursor);
        return new SourceText(index, start, cursor.position(), depth + 1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof SourceText that
                        && Arrays.equals(
                                index.text(), from, to, that.index.text(), that.from, that.to));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(digest().first());
    }
}
