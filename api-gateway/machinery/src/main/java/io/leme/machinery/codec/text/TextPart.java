package io.leme.machinery.codec.text;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The source text of an object or array of a [TextTree], and whether it has been modified.
final class TextPart {
    private final SourceText source;
    private final @Nullable TextPart outer;
    private boolean changed;

    TextPart(SourceText source, @Nullable TextPart outer) {
        this.source = source;
        this.outer = outer;
    }

    SourceText source() {
        return source;
    }

    /// Null after a change.
    @Nullable SourceText unchanged() {
        return changed ? null : source;
    }

    /// Records a change, which is one of all parts around this one too.
    void change() {
        for (TextPart part = this; part != null && !part.changed; part = part.outer) {
            part.changed = true;
        }
    }

    /// Records that one value takes the place of another. A container is a change even if it is
    /// equal, because it would not report its later changes to this part.
    @SuppressWarnings("ReferenceEquality")
    void replace(JsonNode before, JsonNode after) {
        boolean same =
                before == after || ((before.isTextual() || before.isInt()) && before.equals(after));
        if (!same) {
            change();
        }
    }

    /// Reads the value of a field or an element, and leaves the cursor behind it.
    JsonNode read(JsonCursor cursor) {
        return switch (cursor.peek()) {
            case '{' -> new TextObjectNode(new TextPart(source.inner(cursor), this));
            case '[' -> new TextArrayNode(new TextPart(source.inner(cursor), this));
            default -> cursor.scalar();
        };
    }

    /// Writes the source text if it is unchanged and the generator can take it.
    boolean splice(JsonGenerator generator) throws IOException {
        if (changed || !(generator.getOutputTarget() instanceof SplicedText out)) {
            return false;
        }
        // Writes the comma or colon before the value.
        generator.writeRawValue("");
        generator.flush();
        out.splice(source);
        return true;
    }
}
