package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.StructureVisitor;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.release.Features;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Drops the fields whose feature gates are off, as the `dropDisabledFields` of Kubernetes'
/// strategies do. They come from the table `gated-fields.txt` beside this class.
///
/// An object that uses a feature already may go on using it, so that no update loses data after a
/// gate was switched off.
final class GatedFields {
    private static final String TABLE = "gated-fields.txt";

    /// @param gates that it needs; the fields with the same gates make up one feature
    private record Field(String name, List<String> gates) {}

    /// A field that is set.
    private record Use(ObjectNode structure, Field field) {}

    /// By the name of the message.
    private final Map<String, List<Field>> disabled = new HashMap<>();

    /// Whether objects can have a disabled field, by the name of their message.
    private final Map<String, Boolean> affected = new ConcurrentHashMap<>();

    private final StructureVisitor anyUse =
            StructureVisitor.finding(this::hasUse, new SettledParts());

    private GatedFields() {}

    static GatedFields load(Features features) {
        return parse(BundledText.read(GatedFields.class, TABLE), features);
    }

    static GatedFields parse(String table, Features features) {
        var all = new GatedFields();
        String message = "";
        for (String line : features.select(table).lines().toList()) {
            List<String> words = List.of(line.strip().split(" "));
            List<String> gates = words.subList(1, words.size());
            if (!line.startsWith(" ")) {
                message = words.getFirst();
            } else if (!gates.stream().allMatch(features::enabled)) {
                all.disabled
                        .computeIfAbsent(message, _ -> new ArrayList<>())
                        .add(new Field(words.getFirst(), gates));
            }
        }
        return all;
    }

    /// @param object changed in place
    /// @param current the stored object; null for a new one
    void drop(ObjectNode object, @Nullable ObjectNode current, ObjectSchema schema) {
        if (!affected.computeIfAbsent(schema.name(), _ -> reaches(schema, new HashSet<>()))
                || !anyUse.visit(object, schema)) {
            return;
        }
        List<Use> uses = uses(object, schema);
        if (!uses.isEmpty() && current != null) {
            for (Use before : uses(current, schema)) {
                uses.removeIf(each -> each.field().gates().equals(before.field().gates()));
            }
        }
        uses.forEach(each -> each.structure().remove(each.field().name()));
    }

    private boolean hasUse(ObjectNode structure, ObjectSchema type) {
        for (Field field : disabled.getOrDefault(type.name(), List.of())) {
            if (structure.hasNonNull(field.name())) {
                return true;
            }
        }
        return false;
    }

    private List<Use> uses(ObjectNode object, ObjectSchema schema) {
        List<Use> uses = new ArrayList<>();
        StructureVisitor.forEach(
                object,
                schema,
                (structure, type) -> {
                    for (Field field : disabled.getOrDefault(type.name(), List.of())) {
                        if (structure.hasNonNull(field.name())) {
                            uses.add(new Use(structure, field));
                        }
                    }
                });
        return uses;
    }

    private boolean reaches(ObjectSchema schema, Set<String> seen) {
        return disabled.containsKey(schema.name())
                || (seen.add(schema.name())
                        && schema.fields().values().stream()
                                .anyMatch(field -> reaches(field.type(), seen)));
    }

    private boolean reaches(FieldType type, Set<String> seen) {
        return switch (type) {
            case FieldType.Structure(ObjectSchema inner) -> reaches(inner, seen);
            case FieldType.ListOf(FieldType element) -> reaches(element, seen);
            case FieldType.MapOf(FieldType element) -> reaches(element, seen);
            case FieldType.Scalar _, FieldType.Anything _ -> false;
        };
    }
}
