package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.leme.common.syntax.GoDuration;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Converts JSON text into protobuf without a tree, the reverse of [ProtobufToJson].
///
/// Fields that are absent or null in the text are absent in the message.
///
/// @param tables filled on demand, and shared by all conversions
/// @param stored whether to write for the store: then absent fields get the zeros that Go writes,
///   and the unknown fields of a stored message are written back
/// @param fragments null if every part is to be converted
record JsonToProtobuf(
        JsonCursor in,
        WireBuffer out,
        Map<MessageSchema, FieldTable> tables,
        boolean stored,
        FragmentCache.@Nullable Conversion fragments) {
    private static final String SCHEMA = "JSONSchemaProps";

    /// Writes the next value as a field that holds a message.
    void message(int number, MessageSchema schema) {
        int start = out.open(number);
        int object = in.position();
        if (in.enter('{')) {
            FieldTable table = tables.computeIfAbsent(schema, FieldTable::new);
            int first = out.markedFields();
            while (in.nextField()) {
                MessageSchema.WireField field = table.find(in);
                if (field == null
                        && stored
                        && in.string().equals(ProtobufToJson.unknownMember(schema))) {
                    unknownFields();
                } else if (field == null || in.peek() == 'n') {
                    in.skip();
                } else {
                    field(field);
                }
            }
            for (MessageSchema.WireField field : table.inlined()) {
                in.moveTo(object);
                field(field);
            }
            if (stored) {
                zeros(table, first);
            }
            out.sortFields(first);
        }
        out.close(start);
    }

    private void unknownFields() {
        byte[] fields = Base64.getDecoder().decode(text());
        CodedInputStream each = CodedInputStream.newInstance(fields);
        try {
            while (!each.isAtEnd()) {
                int from = each.getTotalBytesRead();
                int tag = each.readTag();
                each.skipField(tag);
                out.markField(WireFormat.getTagFieldNumber(tag));
                out.raw(fields, from, each.getTotalBytesRead());
            }
        } catch (IOException broken) {
            throw new IllegalStateException("unknown fields that were read are malformed", broken);
        }
    }

    /// Adds the fields that Go always writes to a message that lacks them.
    ///
    /// @param first of the marked fields of the message
    private void zeros(FieldTable table, int first) {
        for (MessageSchema.WireField field : table.alwaysWritten()) {
            int number = field.descriptor().getNumber();
            if (!out.hasField(first, number)) {
                out.markField(number);
                zero(field.descriptor(), field.schema().type());
            }
        }
    }

    private void zero(FieldDescriptor field, FieldType type) {
        String zero =
                switch (type) {
                    case FieldType.Structure _ -> "{}";
                    case FieldType.Scalar.QUANTITY -> "\"0\"";
                    case FieldType.Scalar.STRING, FieldType.Scalar.DURATION -> "\"\"";
                    case FieldType.Scalar.TIME, FieldType.Scalar.MICRO_TIME -> null;
                    case FieldType.Scalar _ -> "0";
                    case FieldType.Anything _, FieldType.ListOf _, FieldType.MapOf _ -> null;
                };
        if (zero == null) {
            out.header(field.getNumber(), 0);
        } else {
            var text = new JsonCursor(zero.getBytes(StandardCharsets.US_ASCII), 0);
            new JsonToProtobuf(text, out, tables, true, null).value(field, type);
        }
    }

    private void field(MessageSchema.WireField wire) {
        out.markField(wire.descriptor().getNumber());
        if (fragments == null || (in.peek() != '{' && in.peek() != '[')) {
            convert(wire);
        } else if (!fragments.reuse(wire)) {
            int from = in.position();
            int start = out.size();
            int reused = fragments.reusedBytes();
            convert(wire);
            fragments.converted(wire, from, start, reused);
        }
    }

    private void convert(MessageSchema.WireField wire) {
        FieldDescriptor field = wire.descriptor();
        if (wire.schema().type() instanceof FieldType.ListOf(FieldType type)
                && field.isRepeated()) {
            elements(field, type);
        } else {
            value(field, wire.schema().type());
        }
    }

    private void elements(FieldDescriptor field, FieldType type) {
        if (in.enter('[')) {
            while (in.nextElement()) {
                element(field, type);
            }
        }
    }

    private void element(FieldDescriptor field, FieldType type) {
        if (fragments == null || !(type instanceof FieldType.Structure) || in.peek() != '{') {
            value(field, type);
        } else if (!fragments.reuse(field)) {
            int from = in.position();
            int start = out.size();
            int reused = fragments.reusedBytes();
            value(field, type);
            fragments.converted(field, from, start, reused);
        }
    }

    private void value(FieldDescriptor field, FieldType type) {
        switch (type) {
            case FieldType.Scalar scalar -> scalar(field, scalar);
            case FieldType.Structure(ObjectSchema inner) ->
                    message(field.getNumber(), (MessageSchema) inner);
            case FieldType.MapOf(FieldType values) -> entries(field, values);
            case FieldType.Anything _ -> rawExtension(field);
            case FieldType.ListOf(FieldType element) -> {
                int start = out.open(field.getNumber());
                elements(field.getMessageType().findFieldByNumber(1), element);
                out.close(start);
            }
        }
    }

    /// The entries of a map, sorted by their keys as in Kubernetes, so that equal maps have equal
    /// bytes.
    private void entries(FieldDescriptor field, FieldType type) {
        if (!in.enter('{')) {
            return;
        }
        Map<String, Integer> positions = new TreeMap<>();
        while (in.nextField()) {
            positions.put(in.string(), in.position());
            in.skip();
        }
        int end = in.position();
        FieldDescriptor value = field.getMessageType().findFieldByNumber(2);
        for (Map.Entry<String, Integer> entry : positions.entrySet()) {
            int start = out.open(field.getNumber());
            out.string(1, entry.getKey());
            in.moveTo(entry.getValue());
            if (in.peek() == 'n') {
                out.header(2, 0);
            } else {
                value(value, type);
            }
            out.close(start);
        }
        in.moveTo(end);
    }

    private void scalar(FieldDescriptor field, FieldType.Scalar type) {
        int number = field.getNumber();
        switch (type) {
            case STRING -> string(number);
            case INT32 -> out.integer(number, in.scalar().intValue());
            case INT64 -> out.integer(number, in.scalar().longValue());
            case NUMBER -> fraction(field, in.scalar());
            case BOOLEAN -> out.integer(number, in.scalar().booleanValue() ? 1 : 0);
            case BYTES -> out.bytes(number, Base64.getDecoder().decode(text()));
            case TIME, MICRO_TIME -> {
                Instant time = KubernetesTime.parse(text()).orElse(Instant.EPOCH);
                int start = out.open(number);
                out.integer(1, time.getEpochSecond());
                out.integer(2, time.getNano());
                out.close(start);
            }
            case DURATION -> {
                int start = out.open(number);
                out.integer(1, GoDuration.parse(text()).orElse(Duration.ZERO).toNanos());
                out.close(start);
            }
            case QUANTITY -> {
                int start = out.open(number);
                string(1);
                out.close(start);
            }
            case INT_OR_STRING -> intOrString(number);
        }
    }

    private String text() {
        return in.scalar().asText("");
    }

    private void string(int number) {
        if (in.peek() == '"') {
            in.readString();
            out.string(number, in);
        } else {
            out.string(number, text());
        }
    }

    private void fraction(FieldDescriptor field, JsonNode value) {
        if (field.getJavaType() == FieldDescriptor.JavaType.FLOAT) {
            out.fixed(field.getNumber(), Float.floatToIntBits(value.floatValue()), Float.BYTES);
        } else {
            out.fixed(
                    field.getNumber(), Double.doubleToLongBits(value.doubleValue()), Double.BYTES);
        }
    }

    private void intOrString(int number) {
        int start = out.open(number);
        boolean isText = in.peek() == '"';
        out.integer(1, isText ? 1 : 0);
        if (isText) {
            if (stored) {
                out.integer(2, 0);
            }
            string(3);
        } else {
            out.integer(2, in.scalar().intValue());
            if (stored) {
                out.header(3, 0);
            }
        }
        out.close(start);
    }

    private void rawExtension(FieldDescriptor field) {
        int from = in.position();
        if (fragments == null) {
            in.skip();
        } else {
            fragments.skip();
        }
        if (field.getMessageType().getName().equals(SCHEMA)) {
            JsonNode schema = parsed(from, "a stored schema");
            var message = JsonSchemaPropsCodec.message(schema, field.getMessageType());
            out.bytes(field.getNumber(), message.toByteArray());
            return;
        }
        int start = out.open(field.getNumber());
        if (field.getContainingType().getName().equals("ControllerRevision")) {
            // Controllers compare this data byte by byte with what Go's encoder writes.
            out.bytes(1, GoJson.of(parsed(from, "stored data")));
        } else {
            out.header(1, in.position() - from);
            out.raw(in.text(), from, in.position());
        }
        out.close(start);
    }

    /// Parses the text from a position up to the cursor.
    private JsonNode parsed(int from, String what) {
        try {
            return JsonText.parseAny(Arrays.copyOfRange(in.text(), from, in.position()));
        } catch (IOException broken) {
            throw ApiErrors.internal(what + " is not JSON: " + broken.getMessage());
        }
    }
}
