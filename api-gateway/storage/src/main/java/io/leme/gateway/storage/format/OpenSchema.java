package io.leme.gateway.storage.format;

import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.Map;
import java.util.Objects;

/// The schema of a kind whose fields the storage leaves to others, such as a custom one.
record OpenSchema(Map<String, FieldSchema> fields) implements ObjectSchema {
    static final OpenSchema WITHOUT_FIELDS = new OpenSchema(Map.of());

    /// With the metadata that all objects have.
    static OpenSchema withMetadata(KindSchemas schemas) {
        ObjectSchema any = schemas.find(new GroupVersionKind("", "v1", "ConfigMap")).orElseThrow();
        return new OpenSchema(Map.of("metadata", Objects.requireNonNull(any.field("metadata"))));
    }

    @Override
    public String name() {
        return "Object";
    }

    @Override
    public boolean isOpen() {
        return true;
    }
}
