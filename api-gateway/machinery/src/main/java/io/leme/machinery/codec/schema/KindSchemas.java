package io.leme.machinery.codec.schema;

import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.release.Features;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The schemas of built-in and custom kinds.
///
/// Threads: any.
public final class KindSchemas implements SchemaCatalog {
    private final ProtobufSchemas builtIn;
    private final Features features;
    private final SettledParts settled = new SettledParts();
    private final ZeroFields zeroFields = new ZeroFields(settled);
    private final Map<GroupVersionKind, ObjectSchema> custom = new ConcurrentHashMap<>();

    /// For the newest release with its defaults.
    public KindSchemas(ProtobufSchemas builtIn) {
        this(builtIn, Features.STANDARD);
    }

    public KindSchemas(ProtobufSchemas builtIn, Features features) {
        this.builtIn = builtIn;
        this.features = features;
    }

    /// The release and the gates that decide which of the kinds and fields are in use.
    public Features features() {
        return features;
    }

    /// The parts of objects that steps on these schemas can skip.
    public SettledParts settled() {
        return settled;
    }

    public ZeroFields zeroFields() {
        return zeroFields;
    }

    public ProtobufSchemas builtIn() {
        return builtIn;
    }

    /// Adds or replaces the schemas of custom kinds.
    public void putCustom(Map<GroupVersionKind, ObjectSchema> schemas) {
        custom.putAll(schemas);
    }

    /// Removes those of the schemas that have not been replaced.
    public void removeCustom(Map<GroupVersionKind, ObjectSchema> schemas) {
        schemas.forEach(custom::remove);
        // Its entries would keep the replaced schemas in memory.
        settled.clear();
    }

    @Override
    public Optional<ObjectSchema> find(GroupVersionKind kind) {
        return builtIn.find(kind).or(() -> Optional.ofNullable(custom.get(kind)));
    }
}
