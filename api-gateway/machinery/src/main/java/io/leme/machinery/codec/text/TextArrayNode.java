package io.leme.machinery.codec.text;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// An array of a [TextTree].
@SuppressWarnings("unchecked") // Jackson overrides the generic `deepCopy` with a fixed type.
final class TextArrayNode extends ArrayNode {
    private final transient TextPart part;

    TextArrayNode(TextPart part) {
        super(JsonNodeFactory.instance, new TextElements(part));
        this.part = part;
    }

    TextPart part() {
        return part;
    }

    @Override
    public ArrayNode deepCopy() {
        SourceText source = part.unchanged();
        return source == null ? super.deepCopy() : new TextArrayNode(new TextPart(source, null));
    }

    @Override
    public void serialize(JsonGenerator generator, SerializerProvider provider) throws IOException {
        if (!part.splice(generator)) {
            super.serialize(generator, provider);
        }
    }

    @Override
    public boolean equals(Comparator<JsonNode> scalars, JsonNode other) {
        return SourceText.same(this, other) || super.equals(scalars, other);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonNode node
                && (SourceText.same(this, node) || super.equals(node));
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
