package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.release.Features;
import java.util.ArrayList;
import java.util.List;

/// Reads the bootstrap roles from two tables beside this class; the head of `standard-roles.txt`
/// explains their syntax.
final class BootstrapRoleTable {
    private static final String SYSTEM = "kube-system";
    private static final String CONTROLLER = "system:controller:";

    private BootstrapRoleTable() {}

    /// The roles and bindings to create.
    static List<ObjectNode> load(Features features) {
        return parse(features.select(read("standard-roles.txt") + read("controller-roles.txt")));
    }

    private static String read(String table) {
        return BundledText.read(BootstrapRoleTable.class, table);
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
