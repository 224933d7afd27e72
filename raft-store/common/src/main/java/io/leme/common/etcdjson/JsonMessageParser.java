package io.leme.common.etcdjson;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parses JSON into a protobuf message. Its errors name the field that is wrong, as etcd's do and
/// those of protobuf's parser don't. They leave out the value, which may be large or secret.
final class JsonMessageParser {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

    /// Sign, 20 digits and a fraction of zeros. An exponent has at most two digits.
    private static final int MAX_NUMBER_LENGTH = 40;

    private JsonMessageParser() {}

    /// @param path such as `.success[0].request_put.key`
    private record InvalidField(String path, String expected) {
        InvalidField within(String parent) {
            return new InvalidField(parent + path, expected);
        }
    }

    /// Judges a value that contains no fields.
    private interface ValueCheck {
        boolean refuses(JsonNode value, FieldDescriptor field);
    }

    /// @throws IOException with a message for the client
    static Message parse(JsonNode json, Message prototype) throws IOException {
        if (!json.isObject()) {
            throw new IOException("a request must be a JSON object");
        }
        Descriptor type = prototype.getDescriptorForType();
        require(json, type, JsonMessageParser::isTooLong);
        require(json, type, JsonMessageParser::hasLoneSurrogate);
        Message.Builder builder = prototype.newBuilderForType();
        try {
            PARSER.merge(json.toString(), builder);
        } catch (InvalidProtocolBufferException refusal) {
            require(json, type, JsonMessageParser::isRefusedAlone);
            // Each value is valid alone, so the refusal is about their combination.
            throw refusal;
        }
        return builder.build();
    }

    private static void require(JsonNode json, Descriptor type, ValueCheck check)
            throws IOException {
        InvalidField invalid = findInMessage(json, type, check);
        if (invalid != null) {
            throw new IOException(
                    "invalid value for field %s: expected %s"
                            .formatted(invalid.path().substring(1), invalid.expected()));
        }
    }

    private static @Nullable InvalidField findInMessage(
            JsonNode json, Descriptor type, ValueCheck check) {
        for (Map.Entry<String, JsonNode> property : json.properties()) {
            FieldDescriptor field = field(type, property.getKey());
            InvalidField invalid =
                    field == null ? null : findInField(property.getValue(), field, check);
            if (invalid != null) {
                return invalid.within("." + property.getKey());
            }
        }
        return null;
    }

    private static @Nullable FieldDescriptor field(Descriptor type, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if (name.equals(field.getName()) || name.equals(field.getJsonName())) {
                return field;
            }
        }
        return null;
    }

    private static @Nullable InvalidField findInField(
            JsonNode json, FieldDescriptor field, ValueCheck check) {
        if (json.isNull()) {
            return null;
        }
        if (!field.isRepeated()) {
            return findInValue(json, field, check);
        }
        if (!json.isArray()) {
            return new InvalidField("", "an array");
        }
        for (int i = 0; i < json.size(); i++) {
            InvalidField invalid = findInValue(json.get(i), field, check);
            if (invalid != null) {
                return invalid.within("[" + i + "]");
            }
        }
        return null;
    }

    private static @Nullable InvalidField findInValue(
            JsonNode json, FieldDescriptor field, ValueCheck check) {
        if (field.getJavaType() == JavaType.MESSAGE && json.isObject()) {
            return findInMessage(json, field.getMessageType(), check);
        }
        return check.refuses(json, field) ? new InvalidField("", expected(field)) : null;
    }

    /// Protobuf's parser would write some numbers out in full, and `1e999999999` would keep it busy
    /// for a billion digits. It also takes a number that is alone in an array.
    private static boolean isTooLong(JsonNode value, FieldDescriptor field) {
        if (field.getJavaType() != JavaType.LONG && field.getJavaType() != JavaType.INT) {
            return false;
        }
        if (value.isArray()) {
            return isTooLong(value.path(0), field);
        }
        String number = value.asText();
        int exponent = Math.max(number.indexOf('e'), number.indexOf('E'));
        boolean largeExponent = exponent >= 0 && number.length() - exponent > 4;
        return largeExponent || number.length() > MAX_NUMBER_LENGTH;
    }

    /// Protobuf would encode it as `?`, so that different names or passwords became the same. Its
    /// parser also takes a string that is alone in an array.
    private static boolean hasLoneSurrogate(JsonNode value, FieldDescriptor field) {
        return field.getJavaType() == JavaType.STRING
                && !StandardCharsets.UTF_8.newEncoder().canEncode(value.toString());
    }

    private static boolean isRefusedAlone(JsonNode value, FieldDescriptor field) {
        ObjectNode alone = JsonNodeFactory.instance.objectNode();
        alone.set(field.getName(), field.isRepeated() ? alone.arrayNode().add(value) : value);
        try {
            PARSER.merge(alone.toString(), DynamicMessage.newBuilder(field.getContainingType()));
            return false;
        } catch (InvalidProtocolBufferException refusal) {
            return true;
        }
    }

    private static String expected(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case BYTE_STRING -> "a string in base64";
            case STRING -> "a string of valid Unicode";
            case BOOLEAN -> "true or false";
            case INT, LONG, FLOAT, DOUBLE ->
                    "a number of type " + field.getType().name().toLowerCase(Locale.ROOT);
            case ENUM -> "one of " + field.getEnumType().getValues();
            case MESSAGE -> "an object";
        };
    }
}
