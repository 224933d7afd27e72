package io.leme.machinery.codec.schema;

import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.release.Features;
import java.util.Map;
import java.util.Optional;

/// The schemas of built-in and custom kinds.
///
/// Threads: any. The custom schemas are replaced as a whole.
public final class KindSchemas implements SchemaCatalog {
    private final ProtobufSchemas builtIn;
    private final Features features;
    private final SettledParts settled = new SettledParts();
    private final ZeroFields zeroFields = new ZeroFields(settled);
    private volatile Map<GroupVersionKind, ObjectSchema> custom = Map.of();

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

    /// @param schemas of all custom kinds
    public void replaceCustom(Map<GroupVersionKind, ObjectSchema> schemas) {
        custom = Map.copyOf(schemas);
        // Its entries would keep the replaced schemas in memory.
        settled.clear();
    }

    @Override
    public Optional<ObjectSchema> find(GroupVersionKind kind) {
        return builtIn.find(kind).or(() -> Optional.ofNullable(custom.get(kind)));
    }
}
