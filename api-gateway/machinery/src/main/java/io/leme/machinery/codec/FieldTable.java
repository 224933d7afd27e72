package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.codec.text.JsonCursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the fields of a message by the bytes of their JSON names, without making strings of them.
final class FieldTable {
    private final byte[][] names;
    private final MessageSchema.WireField[] fields;
    private final List<MessageSchema.WireField> inlined = new ArrayList<>();

    private final List<MessageSchema.WireField> alwaysWritten;

    FieldTable(MessageSchema schema) {
        ObjectNode zeros = JsonNodeFactory.instance.objectNode();
        ZeroValues.fillOwn(zeros, schema);
        alwaysWritten = schema.wireFields().stream().filter(each -> isValue(each, zeros)).toList();

        int slots = 8 * Integer.highestOneBit(schema.wireFields().size() + 1);
        names = new byte[slots][];
        fields = new MessageSchema.WireField[slots];
        for (MessageSchema.WireField field : schema.wireFields()) {
            if (field.inline() && field.schema().type() instanceof FieldType.Structure) {
                inlined.add(field);
            } else {
                add(field);
            }
        }
    }

    /// The field that the last string of the cursor names.
    MessageSchema.@Nullable WireField find(JsonCursor cursor) {
        for (int i = slot(cursor.stringHash()); names[i] != null; i = slot(i + 1)) {
            if (cursor.stringEquals(names[i])) {
                return fields[i];
            }
        }
        return null;
    }

    /// The messages whose fields stand among those of this one in JSON.
    List<MessageSchema.WireField> inlined() {
        return inlined;
    }

    /// The fields that Go writes in protobuf even if they are zero.
    List<MessageSchema.WireField> alwaysWritten() {
        return alwaysWritten;
    }

    /// Whether the field is neither a pointer nor a slice nor a map in Go.
    ///
    /// @param zeros the JSON of a structure in which nothing is set
    private static boolean isValue(MessageSchema.WireField field, ObjectNode zeros) {
        if (field.descriptor().isRepeated() || field.inline()) {
            return false;
        }
        JsonNode zero = zeros.path(field.schema().name());
        return switch (field.schema().type()) {
            case FieldType.Scalar.BYTES -> false;
            case FieldType.Anything _ -> !zero.isMissingNode();
            case FieldType.Scalar.TIME, FieldType.Scalar.MICRO_TIME ->
                    field.dropsEmpty() || !zero.isMissingNode();
            case FieldType.Scalar _, FieldType.Structure _ ->
                    field.dropsEmpty()
                            || !field.schema().keepsZero()
                            || !(zero.isMissingNode() || zero.isNull());
            case FieldType.ListOf _, FieldType.MapOf _ -> false;
        };
    }

    private void add(MessageSchema.WireField field) {
        byte[] name = field.schema().name().getBytes(StandardCharsets.UTF_8);
        int i = slot(JsonCursor.hash(name, 0, name.length));
        while (names[i] != null) {
            i = slot(i + 1);
        }
        names[i] = name;
        fields[i] = field;
    }

    private int slot(int hash) {
        return hash & (names.length - 1);
    }
}
