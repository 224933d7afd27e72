package io.leme.gateway.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelExpr.CelStruct;
import dev.cel.common.ast.CelExpr.ExprKind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.cel.common.values.CelValueProvider;
import io.leme.gateway.cel.schema.FieldNameEscaping;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The types with which an expression builds parts of objects: `Object`, `Object.spec`,
/// `Object.spec.template` and so on, and `JSONPatch`. A policy may be about many kinds, so each
/// field that the expression names exists, and the result is checked against the kind later. Values
/// are maps.
record ConfigurationTypes(ImmutableMap<String, CelType> all)
        implements CelTypeProvider, CelValueProvider {
    static final String OBJECT = "Object";

    private static final String OPERATION = "JSONPatch";
    private static final Set<String> OPERATION_FIELDS = Set.of("op", "path", "from", "value");
    private static final Pattern PART_OF_OBJECT = Pattern.compile("Object(\\.[A-Za-z0-9_]+)*");

    /// The types that an expression names.
    static ConfigurationTypes of(CelAbstractSyntaxTree parsed) {
        Map<String, Set<String>> fields = new HashMap<>();
        CelNavigableAst.fromAst(parsed)
                .getRoot()
                .allNodes()
                .filter(node -> node.getKind() == ExprKind.Kind.STRUCT)
                .map(node -> node.expr().struct())
                .forEach(struct -> add(struct, fields));
        ImmutableMap.Builder<String, CelType> types = ImmutableMap.builder();
        fields.forEach((name, known) ->
                types.put(
                        name,
                        StructType.create(
                                name,
                                ImmutableSet.copyOf(known),
                                _ -> Optional.of(SimpleType.DYN))));
        return new ConfigurationTypes(types.buildOrThrow());
    }

    private static void add(CelStruct struct, Map<String, Set<String>> fields) {
        String name = struct.messageName();
        boolean isOperation = name.equals(OPERATION);
        if (!isOperation && !PART_OF_OBJECT.matcher(name).matches()) {
            return;
        }
        Set<String> known = fields.computeIfAbsent(name, _ -> new TreeSet<>());
        struct.entries().stream()
                .map(CelStruct.Entry::fieldKey)
                .filter(field -> !isOperation || OPERATION_FIELDS.contains(field))
                .forEach(known::add);
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return all.values();
    }

    @Override
    public Optional<CelType> findType(String name) {
        return Optional.ofNullable(all.get(name)).or(() -> RequestTypes.provider().findType(name));
    }

    @Override
    public Optional<Object> newValue(String type, Map<String, Object> fields) {
        if (!all.containsKey(type)) {
            return Optional.empty();
        }
        Map<String, Object> value = new HashMap<>();
        fields.forEach((name, each) -> value.put(FieldNameEscaping.unescaped(name), each));
        return Optional.of(value);
    }
}
