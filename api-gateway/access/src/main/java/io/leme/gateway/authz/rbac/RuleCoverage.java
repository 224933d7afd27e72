package io.leme.gateway.authz.rbac;

import io.leme.gateway.authz.Rule;
import io.leme.machinery.memory.TimeSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Finds the permissions of some rules that others lack. A *permission* is a rule with one verb,
/// and one path, or one group, one resource and at most one name.
///
/// Threads: one.
final class RuleCoverage {
    /// A small rule can have billions of permissions. Standard roles have less than a thousand.
    static final int MAX_PERMISSIONS = 100_000;

    private final List<Rule> held;
    private final TimeSlice slice = new TimeSlice();

    RuleCoverage(List<Rule> held) {
        this.held = held;
    }

    /// The rules that no single held rule covers. Several may cover them together.
    List<Rule> uncovered(List<Rule> rules) {
        return rules.stream().filter(rule -> !isCovered(rule)).toList();
    }

    /// Whether the rules have too many permissions to look at each.
    static boolean exceedLimit(List<Rule> rules) {
        return rules.stream().mapToDouble(RuleCoverage::size).sum() > MAX_PERMISSIONS;
    }

    /// The permissions of the rules that are not held.
    List<Rule> missing(List<Rule> rules) {
        List<Rule> missing = new ArrayList<>();
        for (Rule rule : rules) {
            forEachPermission(
                    rule,
                    permission -> {
                        if (!isCovered(permission)) {
                            missing.add(permission);
                        }
                    });
        }
        return missing;
    }

    private boolean isCovered(Rule rule) {
        for (Rule each : held) {
            if (each.covers(rule)) {
                return true;
            }
            slice.check();
        }
        return false;
    }

    private static double size(Rule rule) {
        return switch (rule) {
            case Rule.OnResources(var verbs, var groups, var resources, var names) ->
                    (double) verbs.size()
                            * groups.size()
                            * resources.size()
                            * Math.max(1, names.size());
            case Rule.OnPaths(var verbs, var paths) -> (double) verbs.size() * paths.size();
        };
    }

    private static void forEachPermission(Rule rule, Consumer<Rule> action) {
        switch (rule) {
            case Rule.OnResources(var verbs, var groups, var resources, var names) -> {
                for (List<String> group : singly(groups)) {
                    for (List<String> resource : singly(resources)) {
                        for (List<String> verb : singly(verbs)) {
                            (names.isEmpty() ? List.of(names) : singly(names))
                                    .forEach(name ->
                                            action.accept(
                                                    new Rule.OnResources(
                                                            verb, group, resource, name)));
                        }
                    }
                }
            }
            case Rule.OnPaths(var verbs, var paths) -> {
                for (List<String> path : singly(paths)) {
                    singly(verbs).forEach(verb -> action.accept(new Rule.OnPaths(verb, path)));
                }
            }
        }
    }

    private static List<List<String>> singly(List<String> values) {
        return values.stream().map(List::of).toList();
    }
}
