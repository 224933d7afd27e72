package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.google.protobuf.UnknownFieldSet;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.MessageSchema;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What is written as protobuf is read as the same object.
class ProtobufWriterTest {
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private final ProtobufSchemas schemas = SharedSchemas.BUILT_IN;
    private final ProtobufWriter writer = new ProtobufWriter(schemas);
    private final ObjectDecoder decoder = new ObjectDecoder(new KindSchemas(schemas));

    static List<ObjectNode> objects() throws IOException {
        var file = ProtobufWriterTest.class.getResourceAsStream("protobuf-objects.yaml");
        try (MappingIterator<ObjectNode> documents =
                YAML.readerFor(ObjectNode.class).readValues(Objects.requireNonNull(file))) {
            return documents.readAll();
        }
    }

    @ParameterizedTest
    @MethodSource("objects")
    void objectsSurviveTheWayThereAndBack(ObjectNode written) {
        GroupVersionKind kind = GroupVersionKind.of(written);
        ObjectNode object =
                decoder.decode(
                                BodyFormat.JSON,
                                JsonText.compact(written),
                                kind,
                                FieldValidation.STRICT)
                        .object();

        byte[] message = writer.write(object);

        assertThat(
                        decoder.decode(BodyFormat.PROTOBUF, message, kind, FieldValidation.STRICT)
                                .object())
                .isEqualTo(object);
    }

    @ParameterizedTest
    @MethodSource("objects")
    void bytesAreThoseOfTheLibrary(ObjectNode object) throws IOException {
        MessageSchema schema = schemas.message(GroupVersionKind.of(object)).orElseThrow();

        for (ObjectNode each :
                List.of(object, everyField(schema).<ObjectNode>setAll(typeOf(object)))) {
            byte[] written = writer.write(each);

            var envelope =
                    UnknownFieldSet.parseFrom(Arrays.copyOfRange(written, 4, written.length));
            assertThat(envelope.getField(2).getLengthDelimitedList().getFirst().toByteArray())
                    .isEqualTo(new ReferenceProtobuf().message(each, schema).toByteArray());
        }
    }

    private static ObjectNode typeOf(ObjectNode object) {
        return object.deepCopy().retain("kind", "apiVersion");
    }

    /// In reverse order, and after an unknown one.
    private static ObjectNode everyField(ObjectSchema schema) {
        ObjectNode object = YAML.createObjectNode();
        object.putArray("unknown").add("]}");
        List.copyOf(schema.fields().values())
                .reversed()
                .forEach(field -> object.set(field.name(), example(field.type())));
        return object;
    }

    private static JsonNode example(FieldType type) {
        return switch (type) {
            case FieldType.Structure(ObjectSchema inner) -> everyField(inner);
            case FieldType.ListOf(FieldType element) ->
                    YAML.createArrayNode().add(example(element)).addNull();
            case FieldType.MapOf(FieldType value) ->
                    YAML.createObjectNode().putNull("z").set("a\"ä", example(value));
            case FieldType.Anything _ -> YAML.createObjectNode().put("description", "}\\");
            case FieldType.Scalar scalar ->
                    YAML.valueToTree(
                            switch (scalar) {
                                case STRING -> "\"\n\\ ä😀".repeat(20);
                                case INT32, INT_OR_STRING -> Integer.MIN_VALUE;
                                case INT64 -> Long.MAX_VALUE;
                                case NUMBER, QUANTITY -> 1.5;
                                case BOOLEAN -> false;
                                case BYTES -> "AP8=";
                                case TIME, MICRO_TIME -> "1969-01-02T03:04:05.000006Z";
                                case DURATION -> "1h2m";
                            });
        };
    }

    @Test
    void anEventHasItsLengthBeforeIt() throws IOException {
        ObjectNode map =
                (ObjectNode) YAML.readTree("{kind: ConfigMap, apiVersion: v1, data: {a: b}}");
        byte[] object = writer.write(map);

        byte[] head = ProtobufWriter.writeEventHead("ADDED", object.length);

        assertThat(head)
                .startsWith(0, 0, 0, head.length + object.length - 4)
                .endsWith(
                        0x0a,
                        5,
                        'A',
                        'D',
                        'D',
                        'E',
                        'D',
                        0x12,
                        object.length + 2,
                        0x0a,
                        object.length);
    }

    @Test
    void statusIsTheSameInAllGroups() throws IOException {
        assertThat(writer.supports(new GroupVersionKind("", "v1", "Status"))).isTrue();
        assertThat(writer.supports(new GroupVersionKind("", "v1", "Statue"))).isFalse();
        assertThat(writer.write((ObjectNode) YAML.readTree("{kind: Status, apiVersion: v1}")))
                .startsWith('k', '8', 's', 0);
    }

    @Test
    void thePropertiesOfASchemaAreSorted() throws IOException {
        var definition =
                (ObjectNode)
                        YAML.readTree(
                                """
                                kind: CustomResourceDefinition
                                apiVersion: apiextensions.k8s.io/v1
                                spec:
                                  versions:
                                  - schema: {openAPIV3Schema: {properties: {stern: {}, bow: {}}}}
                                """);

        assertThat(new String(writer.write(definition), StandardCharsets.ISO_8859_1))
                .containsSubsequence("bow", "stern");
    }
}
