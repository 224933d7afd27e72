package io.leme.machinery.codec.text;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// An object of a [TextTree].
@SuppressWarnings("unchecked") // Jackson overrides the generic `deepCopy` with a fixed type.
final class TextObjectNode extends ObjectNode {
    private final transient TextPart part;

    TextObjectNode(TextPart part) {
        super(JsonNodeFactory.instance, new TextFields(part));
        this.part = part;
    }

    TextPart part() {
        return part;
    }

    @Override
    public ObjectNode deepCopy() {
        SourceText source = part.unchanged();
        return source == null ? super.deepCopy() : new TextObjectNode(new TextPart(source, null));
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
