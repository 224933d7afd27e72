package io.leme.gateway.cel.schema;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.NullableType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import java.util.Map;
import java.util.Optional;

/// Converts a schema to CEL types. Each structure becomes a type whose name is its position in the
/// schema, in a form that expressions can't refer to.
public final class SchemaTypes {
    private final ImmutableMap.Builder<String, CelType> structures = ImmutableMap.builder();

    private SchemaTypes() {}

    /// The type of `self`, and a provider for the types that it refers to.
    public record Typed(CelType self, CelTypeProvider provider) {}

    public static Typed of(RuleSchema schema) {
        return of("@self", schema);
    }

    /// @param name of the outermost type, which keeps the types of several schemas apart
    public static Typed of(String name, RuleSchema schema) {
        SchemaTypes types = new SchemaTypes();
        CelType self = types.type(name, schema);
        return new Typed(self, new Known(types.structures.buildOrThrow()));
    }

    private CelType type(String name, RuleSchema schema) {
        return switch (schema.shape()) {
            case STRUCTURE -> structure(name, schema);
            case MAP -> MapType.create(SimpleType.STRING, type(name + ".@values", schema.item()));
            case LIST -> ListType.create(type(name + ".@items", schema.item()));
            case TEXT -> scalar(schema, SimpleType.STRING);
            case BYTES -> scalar(schema, SimpleType.BYTES);
            case TIMESTAMP -> SimpleType.TIMESTAMP;
            case DURATION -> SimpleType.DURATION;
            case INTEGER -> scalar(schema, SimpleType.INT);
            case NUMBER -> scalar(schema, SimpleType.DOUBLE);
            case BOOLEAN -> scalar(schema, SimpleType.BOOL);
            case INT_OR_STRING, HIDDEN -> SimpleType.DYN;
        };
    }

    /// Nullable scalars need a nullable type; all other types can be compared with null anyway.
    private static CelType scalar(RuleSchema schema, CelType type) {
        return schema.node().path("nullable").asBoolean(false) ? NullableType.create(type) : type;
    }

    private CelType structure(String name, RuleSchema schema) {
        ImmutableMap.Builder<String, CelType> fields = ImmutableMap.builder();
        for (Map.Entry<String, RuleSchema> each : schema.properties().entrySet()) {
            String escaped = FieldNameEscaping.escaped(each.getKey());
            if (FieldNameEscaping.isReachable(each.getKey()) && each.getValue().isVisible()) {
                CelType type = type(name + "." + escaped, each.getValue());
                fields.put(escaped, type);
                if (FieldNameEscaping.isKeyword(each.getKey())) {
                    fields.put(each.getKey(), type);
                }
            }
        }
        ImmutableMap<String, CelType> known = fields.buildKeepingLast();
        StructType structure =
                StructType.create(
                        name, known.keySet(), field -> Optional.ofNullable(known.get(field)));
        structures.put(name, structure);
        return structure;
    }

    /// The structure types of a schema.
    public record Known(ImmutableMap<String, CelType> all) implements CelTypeProvider {
        @Override
        public ImmutableCollection<CelType> types() {
            return all.values();
        }

        @Override
        public Optional<CelType> findType(String name) {
            return Optional.ofNullable(all.get(name));
        }
    }
}
