package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.syntax.CanonicalJson;
import io.leme.machinery.codec.syntax.JsonParsers;
import io.leme.machinery.codec.syntax.JsonSyntax;
import io.leme.machinery.codec.syntax.TreeReader;
import io.leme.machinery.codec.syntax.WellFormedJson;
import io.leme.machinery.codec.syntax.WholeNumbers;
import io.leme.machinery.codec.syntax.YamlReader;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads bodies in JSON and YAML into trees, and refuses those that can't be read.
final class TextBodyReader {
    private final JsonParsers parsers = new JsonParsers();

    TreeReader.Read readTree(BodyFormat format, byte[] body, GroupVersionKind expected) {
        try {
            return format == BodyFormat.YAML ? readYaml(body) : parsers.read(body, Set.of());
        } catch (IOException broken) {
            throw format == BodyFormat.YAML
                    ? DecodeErrors.unrecognized(expected, String.valueOf(broken.getMessage()), body)
                    : syntax(expected, JsonSyntax.problem(body, broken), body);
        }
    }

    /// Reads an applied configuration into a [TextTree] if it is JSON, because an applier sends
    /// most parts of it again and again.
    TreeReader.Read readConfiguration(byte[] body) throws IOException {
        // Go's encoder ends a text with a line feed.
        boolean isLine = body.length > 0 && body[body.length - 1] == '\n';
        byte[] text = isLine ? Arrays.copyOf(body, body.length - 1) : body;
        if (!CanonicalJson.isObject(text)) {
            Optional<JsonNode> json = yamlAsJson(body);
            if (json.isEmpty()) {
                return YamlReader.read(body);
            }
            text = JsonText.compact(json.get());
        }
        return new TreeReader.Read(TextTree.of(text), List.of());
    }

    TreeReader.Read readYaml(byte[] body) throws IOException {
        Optional<JsonNode> json = yamlAsJson(body);
        return json.isPresent()
                ? new TreeReader.Read(json.get(), List.of())
                : YamlReader.read(body);
    }

    /// Much of what comes as YAML is a JSON object, which is read faster. Unlike JSON, YAML with
    /// invalid Unicode is refused in Kubernetes.
    private Optional<JsonNode> yamlAsJson(byte[] body) {
        if (body.length > 0 && body[0] == '{' && Arrays.equals(body, WellFormedJson.of(body))) {
            try {
                TreeReader.Read read = parsers.read(body, Set.of());
                if (read.problems().isEmpty()) {
                    WholeNumbers.convert(read.tree());
                    return Optional.of(read.tree());
                }
            } catch (IOException other) {
                // It may still be a flow mapping of YAML.
            }
        }
        return Optional.empty();
    }

    private static RuntimeException syntax(GroupVersionKind expected, String why, byte[] body) {
        return DecodeErrors.unrecognized(
                expected, "couldn't get version/kind; json parse error: " + why, body);
    }

    static ObjectNode asObject(TreeReader.Read read, GroupVersionKind expected, byte[] body) {
        if (read.tree() instanceof ObjectNode object) {
            return object;
        }

        if (read.tree().isNull()) {
            return JsonNodeFactory.instance.objectNode();
        }
        throw syntax(expected, JsonSyntax.wrongType(read.tree(), DecodeErrors.TYPE_FIELDS), body);
    }

    /// The problems in the order of the text, which is read again if there are both sorts.
    FieldProblems inOrder(byte[] body, List<String> duplicates, List<String> unknown) {
        try {
            return new FieldProblems(
                    List.of(),
                    duplicates.isEmpty()
                            ? unknown.stream().map(TreeReader::unknownField).toList()
                            : parsers.read(body, Set.copyOf(unknown)).problems());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
