package io.leme.launcher.terminal;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.ResourceType;
import io.leme.launcher.terminal.api.ResourceTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The arguments by which kubectl names objects: `TYPE[,TYPE] [NAME...]` or `TYPE/NAME...`.
record TargetOptions(List<String> words, String namespace, boolean allNamespaces) {
    static TargetOptions of(CommandLine line) {
        return new TargetOptions(
                line.operands(), line.text("--namespace"), line.isOn("--all-namespaces"));
    }

    /// Empty for all.
    String namespace(ClusterConnection api) {
        if (allNamespaces) {
            return "";
        }
        return namespace.isEmpty() ? api.namespace() : namespace;
    }

    /// The fields by which the history selects the objects of a target, or all of the namespace.
    Map<String, String> fields(Optional<ObjectTarget> target, ClusterConnection api) {
        return target.map(ObjectTarget::fields)
                .orElse(allNamespaces ? Map.of() : Map.of("namespace", namespace(api)));
    }

    /// Empty without arguments.
    Optional<ObjectTarget> atMostOne(ClusterConnection api) {
        List<ObjectTarget> targets = all(api);
        if (targets.size() > 1) {
            throw new UsageException("name one type or one object");
        }
        return targets.stream().findFirst();
    }

    List<ObjectTarget> all(ClusterConnection api) {
        if (words.isEmpty()) {
            return List.of();
        }
        boolean slashes = words.stream().anyMatch(each -> each.contains("/"));
        if (slashes
                ? !words.stream().allMatch(each -> each.matches("[^/,]+/[^/]+"))
                : words.contains("")) {
            throw new UsageException(
                    "name objects as TYPE/NAME or as TYPE NAME, and a key with --keys");
        }
        ResourceTypes types = ResourceTypes.discover(api);
        List<ObjectTarget> targets = new ArrayList<>();
        if (slashes) {
            for (String word : words) {
                String[] parts = word.split("/", 2);
                types.find(parts[0]).forEach(type -> targets.add(target(type, parts[1], api)));
            }
            return targets;
        }
        List<String> names = words.size() == 1 ? List.of("") : words.subList(1, words.size());
        for (String typed : words.getFirst().split(",", -1)) {
            types.find(typed)
                    .forEach(type -> names.forEach(name -> targets.add(target(type, name, api))));
        }
        return targets.stream().distinct().toList();
    }

    private ObjectTarget target(ResourceType type, String name, ClusterConnection api) {
        if (allNamespaces && type.namespaced() && !name.isEmpty()) {
            throw new UsageException(
                    "an object is named within one namespace: use -n instead of -A");
        }
        return new ObjectTarget(type, type.namespaced() ? namespace(api) : "", name);
    }
}
