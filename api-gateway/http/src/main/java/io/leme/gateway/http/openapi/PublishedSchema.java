package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The schema of one of Leme's own kinds, from the file `GROUP.yaml` beside this class. It is only
/// published, because the resource checks its requests itself.
record PublishedSchema(String name, ObjectNode written) implements ObjectSchema {
    static Optional<ObjectSchema> find(GroupVersionKind kind) {
        try (InputStream file = PublishedSchema.class.getResourceAsStream(kind.group() + ".yaml")) {
            if (file != null
                    && ObjectDecoder.readConfiguration(file.readAllBytes()).path(kind.kind())
                            instanceof ObjectNode written) {
                String group = String.join(".", List.of(kind.group().split("\\.")).reversed());
                String name = String.join(".", group, kind.version(), kind.kind());
                return Optional.of(new PublishedSchema(name, written));
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Map<String, FieldSchema> fields() {
        return Map.of();
    }

    @Override
    public Optional<ObjectNode> openApi() {
        return Optional.of(written);
    }
}
