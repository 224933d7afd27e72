package io.leme.machinery.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.syntax.YamlReader;
import io.leme.machinery.codec.text.LazyTree;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The objects from which fuzz targets begin, and what must hold for any object that is accepted.
public final class SampleObjects {
    public static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();
    public static final ObjectDecoder DECODER = new ObjectDecoder(new KindSchemas(SCHEMAS));
    static final ProtobufWriter WRITER = new ProtobufWriter(SCHEMAS);

    /// One document for each object.
    static final List<String> YAML =
            List.of(
                    BundledText.read(SampleObjects.class, "protobuf-objects.yaml")
                            .split("(?m)^---\n"));

    private static final List<GroupVersionKind> KINDS =
            trees().stream().map(GroupVersionKind::of).toList();

    private SampleObjects() {}

    /// The first is a Deployment.
    public static List<ObjectNode> trees() {
        var mapper = new YAMLMapper();
        List<ObjectNode> trees = new ArrayList<>();
        try {
            for (String document : YAML) {
                trees.add((ObjectNode) mapper.readTree(document));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return trees;
    }

    /// Decodes a body as the kind of sample that it names first; empty if it is a bad request.
    static Optional<ObjectNode> decode(BodyFormat format, byte[] body) {
        String text = new String(body, ISO_8859_1);
        GroupVersionKind kind =
                KINDS.stream()
                        .min(
                                Comparator.comparingLong(
                                        each -> Integer.toUnsignedLong(text.indexOf(each.kind()))))
                        .orElseThrow();
        try {
            return Optional.of(DECODER.decode(format, body, kind, FieldValidation.WARN).object());
        } catch (ApiException refused) {
            assertThat(refused.status().code()).as(refused.getMessage()).isBetween(400, 499);
            return Optional.empty();
        }
    }

    /// An object that is accepted is stored as JSON, and clients read it in every format and send
    /// it back.
    public static void checkCanBeServed(ObjectNode object) throws IOException {
        GroupVersionKind kind = GroupVersionKind.of(object);
        byte[] json = JsonText.compact(object);
        JsonNode stored = JsonText.parseStored(json);
        assertSame(LazyTree.of(json), stored);
        assertSame(YamlReader.read(Yaml.text(object)).tree(), stored);
        try {
            var _ = DECODER.decode(BodyFormat.JSON, json, kind, FieldValidation.STRICT);
        } catch (ApiException refused) {
            // As in Kubernetes, an offset or protobuf can give a year that has more than four
            // digits.
            assertThat(refused).message().containsPattern("parsing time \"[+-]");
        }
        var _ =
                DECODER.decode(
                        BodyFormat.PROTOBUF, WRITER.write(json), kind, FieldValidation.STRICT);
    }

    static void assertSame(JsonNode actual, JsonNode expected) {
        if (!JsonEquality.same(expected, actual)) {
            throw new AssertionError(
                    "differ: " + difference(actual.toString(), expected.toString()));
        }
    }

    private static String difference(String left, String right) {
        int from = Math.max(0, Arrays.mismatch(left.toCharArray(), right.toCharArray()) - 30);
        return "%.100s and %.100s".formatted(left.substring(from), right.substring(from));
    }
}
