package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.history.diff.Referents.Lookup;
import io.leme.gateway.history.diff.UndoFindings.Fate;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tells which fields of custom objects an undo loses, because a definition does not have them.
record DefinitionChecks(UndoFindings findings) {
    private static final GroupKind DEFINITION =
            new GroupKind("apiextensions.k8s.io", "CustomResourceDefinition");

    /// An old version is read and written with the present definition.
    void checkObjectOf(GroupResource resource) {
        var name = new Referent(DEFINITION, "", resource.toString());
        // Both built-in and custom groups end in k8s.io.
        boolean custom =
                resource.group().endsWith(".k8s.io")
                        ? findings.now(name) instanceof Lookup.Found
                        : resource.group().contains(".");
        if (!custom) {
            return;
        }
        if (findings.fate(name) == Fate.REPLACED) {
            findings.warn(Fate.REPLACED.of(name));
        }
        if (findings.now(name) instanceof Lookup.Found(JsonNode now)
                && findings.then(name) instanceof Lookup.Found(JsonNode then)) {
            lost(then, now)
                    .ifPresent(fields ->
                            findings.warn(
                                    name
                                            + " no longer has these fields, so they do not come"
                                            + " back: "
                                            + fields));
        }
    }

    /// For the undo of a change of the definition itself.
    void checkChange(JsonNode present, JsonNode desired) {
        lost(present, desired)
                .ifPresent(fields ->
                        findings.warn(
                                "all objects of the custom kind lose these fields: " + fields));
    }

    private static Optional<String> lost(JsonNode from, JsonNode to) {
        List<String> paths = new ArrayList<>();
        addLost("", storedSchema(from), storedSchema(to), paths);
        return paths.isEmpty() ? Optional.empty() : Optional.of(UndoFindings.listed(paths));
    }

    private static JsonNode storedSchema(JsonNode definition) {
        return definition
                .at("/spec/versions")
                .valueStream()
                .filter(version -> version.path("storage").asBoolean())
                .map(version -> version.at("/schema/openAPIV3Schema"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static void addLost(String prefix, JsonNode from, JsonNode to, List<String> paths) {
        if (isOpen(from) && !isOpen(to)) {
            paths.add(prefix + "* (those that it does not list)");
        }
        from.path("properties")
                .forEachEntry((name, schema) -> {
                    if (to.path("properties").has(name)) {
                        addLost(
                                prefix + name + ".",
                                schema,
                                to.path("properties").path(name),
                                paths);
                    } else if (!isOpen(to)) {
                        paths.add(prefix + name);
                    }
                });
        for (String elements : List.of("items", "additionalProperties")) {
            if (from.has(elements) && to.has(elements)) {
                addLost(prefix + "*.", from.path(elements), to.path(elements), paths);
            }
        }
    }

    private static boolean isOpen(JsonNode schema) {
        return schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()
                || schema.has("additionalProperties");
    }
}
