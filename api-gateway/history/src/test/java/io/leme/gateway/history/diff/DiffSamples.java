package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// Objects for the tests of this package, written in YAML.
final class DiffSamples {
    static final SchemaCatalog SCHEMAS = ProtobufSchemas.load();
    static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");
    static final GroupVersionKind SECRET = new GroupVersionKind("", "v1", "Secret");
    static final GroupVersionKind WIDGET = new GroupVersionKind("example.com", "v1", "Widget");

    private DiffSamples() {}

    /// @param fields of a mapping in flow style, without its braces
    static ObjectNode object(String fields) {
        try {
            return (ObjectNode) YamlDocument.strict("# Not JSON.\n{" + fields + "}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Each as `path: before -> after`, in JSON.
    static List<String> lines(List<DifferingField> differences) {
        return differences.stream()
                .map(each ->
                        (each.path() + ": " + each.before() + " -> " + each.after())
                                .strip()
                                .replace("  ", " "))
                .toList();
    }
}
