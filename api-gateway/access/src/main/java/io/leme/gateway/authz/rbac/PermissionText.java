package io.leme.gateway.authz.rbac;

import io.leme.gateway.authz.Rule;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// Describes missing permissions as kube-apiserver does: in sorted lines, one for all verbs on the
/// same objects, and one for each verb on a path.
final class PermissionText {
    /// Each line repeats values of the role, so all of them can be far longer than the request.
    private static final int MAX_CHARS = 128 * 1024;

    private PermissionText() {}

    /// @param permissions as [RuleCoverage] finds them
    static String of(List<Rule> permissions) {
        Map<String, List<String>> verbs = new LinkedHashMap<>();
        SortedSet<String> lines = new TreeSet<>();
        int chars = 0;
        int described = 0;
        while (described < permissions.size() && chars < MAX_CHARS) {
            Rule permission = permissions.get(described++);
            String target = target(permission);
            chars += target.length() + permission.verbs().getFirst().length();
            switch (permission) {
                case Rule.OnResources _ ->
                        verbs.computeIfAbsent(target, _ -> new ArrayList<>())
                                .addAll(permission.verbs());
                case Rule.OnPaths _ -> lines.add(line(target, permission.verbs()));
            }
        }
        verbs.forEach((target, all) -> lines.add(line(target, all)));
        int others = permissions.size() - described;
        return String.join("\n", lines) + (others == 0 ? "" : "\nand " + others + " more");
    }

    private static String line(String target, List<String> verbs) {
        return "{" + target + ", Verbs:" + GoText.quoted(verbs) + "}";
    }

    private static String target(Rule permission) {
        return switch (permission) {
            case Rule.OnResources(_, var groups, var resources, var names) ->
                    "APIGroups:"
                            + GoText.quoted(groups)
                            + ", Resources:"
                            + GoText.quoted(resources)
                            + (names.isEmpty() ? "" : ", ResourceNames:" + GoText.quoted(names));
            case Rule.OnPaths(_, var paths) -> "NonResourceURLs:" + GoText.quoted(paths);
        };
    }
}
