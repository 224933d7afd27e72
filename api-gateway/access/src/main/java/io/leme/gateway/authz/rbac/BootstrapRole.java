package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Rule;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.release.Features;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One block of the table of bootstrap roles: a role and its binding.
final class BootstrapRole {
    private static final List<String> READ = List.of("get", "list", "watch");
    private static final List<String> WRITE =
            List.of("create", "delete", "deletecollection", "patch", "update");
    private static final String PATHS = " paths";
    private static final String SYSTEM = "kube-system";
    private static final String CONTROLLER = "system:controller:";

    private final NamespacedName name;
    private final ObjectNode role;
    private final ArrayNode rules;
    private final ArrayNode subjects = JsonNodeFactory.instance.arrayNode();
    private @Nullable String binding;

    /// @param name without a namespace for a cluster role
    BootstrapRole(NamespacedName name) {
        this.name = name;
        this.role = object("Role", name.name());
        this.rules = role.putArray("rules");
    }

    /// Adds a line of the block.
    void add(String line) {
        int colon = line.indexOf(": ");
        if (colon >= 0) {
            allow(line.substring(0, colon), line.substring(colon + 2));
            return;
        }
        String[] words = line.split(" ");
        switch (words[0]) {
            case "user" -> subject("User", words[1]).put("apiGroup", RbacResources.GROUP);
            case "group" -> subject("Group", words[1]).put("apiGroup", RbacResources.GROUP);
            case "account" -> {
                String[] account = words[1].split("/");
                subject("ServiceAccount", account[1]).put("namespace", account[0]);
            }
            case "binding" -> binding = words[1];
            case "label" -> role.withObject("/metadata/labels").put(words[1], "true");
            case "gathers" ->
                    role.withObject("/aggregationRule")
                            .withArrayProperty("clusterRoleSelectors")
                            .addObject()
                            .putObject("matchLabels")
                            .put(words[1], "true");
            case "events" -> allow("create,patch,update", "events events.events.k8s.io");
            default -> throw new IllegalArgumentException("unknown directive: " + line);
        }
    }

    /// The role, and its binding if it has subjects or is named.
    List<ObjectNode> objects() {
        if (subjects.isEmpty() && binding == null) {
            return List.of(role);
        }
        ObjectNode bound = object("RoleBinding", Objects.requireNonNullElse(binding, name.name()));
        bound.putObject("roleRef")
                .put("apiGroup", RbacResources.GROUP)
                .put("kind", role.path("kind").asText())
                .put("name", name.name());
        if (!subjects.isEmpty()) {
            bound.set("subjects", subjects);
        }
        return List.of(role, bound);
    }

    private ObjectNode subject(String kind, String subject) {
        return subjects.addObject().put("kind", kind).put("name", subject);
    }

    private void allow(String verbList, String target) {
        boolean paths = verbList.endsWith(PATHS);
        List<String> verbs =
                Stream.of(verbList.replace(PATHS, "").split(","))
                        .flatMap(BootstrapRole::verbs)
                        .toList();
        if (paths) {
            rules.add(PolicyRules.toJson(new Rule.OnPaths(verbs, List.of(target.split(" ")))));
            return;
        }
        String[] parts = target.split(" = ");
        List<String> names = parts.length > 1 ? List.of(parts[1].split(" ")) : List.of();
        Map<String, List<String>> byGroup = new LinkedHashMap<>();
        for (String resource : parts[0].split(" ")) {
            int slash = resource.indexOf('/');
            String whole = slash < 0 ? resource : resource.substring(0, slash);
            String subresource = slash < 0 ? "" : resource.substring(slash);
            int dot = whole.indexOf('.');
            String plural = dot < 0 ? whole : whole.substring(0, dot);
            byGroup.computeIfAbsent(dot < 0 ? "" : whole.substring(dot + 1), _ -> new ArrayList<>())
                    .add(plural + subresource);
        }
        byGroup.forEach((group, resources) ->
                rules.add(
                        PolicyRules.toJson(
                                new Rule.OnResources(verbs, List.of(group), resources, names))));
    }

    private static Stream<String> verbs(String word) {
        return switch (word) {
            case "read" -> READ.stream();
            case "write" -> WRITE.stream();
            default -> Stream.of(word);
        };
    }

    /// @param kind without the prefix `Cluster`
    private ObjectNode object(String kind, String objectName) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", name.namespace().isEmpty() ? "Cluster" + kind : kind);
        object.put("apiVersion", RbacResources.GROUP + "/v1");
        ObjectNode metadata = object.putObject("metadata").put("name", objectName);
        JsonFields.putUnlessEmpty(metadata, "namespace", name.namespace());
        metadata.putObject("annotations").put(RoleReconciliation.AUTOUPDATE, "true");
        metadata.putObject("labels").put("kubernetes.io/bootstrapping", "rbac-defaults");
        return object;
    }

    /// Reads all roles and bindings from two tables beside this class. The head of
    /// `standard-roles.txt` explains their syntax.
    static List<ObjectNode> load(Features features) {
        return parse(features.select(read("standard-roles.txt") + read("controller-roles.txt")));
    }

    private static String read(String table) {
        return BundledText.read(BootstrapRole.class, table);
    }

    /// @throws IllegalArgumentException for an invalid line
    static List<ObjectNode> parse(String table) {
        List<BootstrapRole> roles = new ArrayList<>();
        for (String line : table.lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (line.startsWith(" ")) {
                roles.getLast().add(line.strip());
            } else {
                roles.add(role(line.split(" ")));
            }
        }
        return roles.stream().flatMap(role -> role.objects().stream()).toList();
    }

    private static BootstrapRole role(String[] head) {
        return switch (head[0]) {
            case "cluster-role" -> new BootstrapRole(new NamespacedName("", head[1]));
            case "role" -> new BootstrapRole(new NamespacedName(head[1], head[2]));
            case "controller" -> {
                var role = new BootstrapRole(new NamespacedName("", CONTROLLER + head[1]));
                role.add("account " + SYSTEM + "/" + head[1]);
                yield role;
            }
            default -> throw new IllegalArgumentException("no such role: " + head[0]);
        };
    }
}
