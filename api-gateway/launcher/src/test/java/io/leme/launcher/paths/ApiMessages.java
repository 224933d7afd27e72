package io.leme.launcher.paths;

import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The JSON fields of all messages of the Kubernetes API.
final class ApiMessages {
    /// The types that a field of this name has in any message.
    private final Map<String, List<FieldType>> fields = new HashMap<>();

    private final Set<String> added = new HashSet<>();

    ApiMessages() {
        ProtobufSchemas schemas = SharedSchemas.BUILT_IN;
        List<String> parts = List.of();
        for (String line :
                BundledText.read(ProtobufSchemas.class, "messages.txt").lines().toList()) {
            if (line.startsWith("k8s.io.")) {
                parts = List.of(line.split("\\.")).reversed();
            } else if (line.startsWith(" ") && parts.getFirst().matches("v\\d+")) {
                String name = line.strip().split(" ", 2)[0];
                schemas.find(new GroupVersionKind(parts.get(1) + ".k8s.io", parts.getFirst(), name))
                        .ifPresent(this::add);
            }
        }
    }

    private void add(ObjectSchema message) {
        if (!added.add(message.name())) {
            return;
        }
        for (FieldSchema field : message.fields().values()) {
            fields.computeIfAbsent(field.name(), _ -> new ArrayList<>()).add(field.type());
            FieldType type = field.type() instanceof FieldType.ListOf(var of) ? of : field.type();
            if (type instanceof FieldType.Structure(ObjectSchema inner)) {
                add(inner);
            }
        }
    }

    /// Whether some message has these fields, one inside the other. A number stands for an element
    /// of a list or of a map.
    boolean has(List<String> path) {
        return fields.getOrDefault(path.getFirst(), List.of()).stream()
                .anyMatch(type -> has(type, path.subList(1, path.size())));
    }

    private static boolean has(FieldType type, List<String> path) {
        if (path.isEmpty()) {
            return true;
        }
        List<String> rest = path.subList(1, path.size());
        return switch (type) {
            case FieldType.Anything _ -> true;
            case FieldType.Scalar _ -> false;
            case FieldType.MapOf(FieldType value) -> has(value, rest);
            case FieldType.ListOf(FieldType element) ->
                    path.getFirst().matches("\\d+") && has(element, rest);
            case FieldType.Structure(ObjectSchema message) -> {
                FieldSchema field = message.field(path.getFirst());
                yield field != null && has(field.type(), rest);
            }
        };
    }
}
