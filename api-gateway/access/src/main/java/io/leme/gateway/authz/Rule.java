package io.leme.gateway.authz;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/// A rule that allows actions. In every list except names, `*` matches everything.
public sealed interface Rule {
    /// Matches everything.
    String ALL = "*";

    /// The rules of administrators.
    List<Rule> EVERYTHING =
            List.of(
                    new OnResources(List.of(ALL), List.of(ALL), List.of(ALL), List.of()),
                    new OnPaths(List.of(ALL), List.of(ALL)));

    List<String> verbs();

    boolean allows(Action action);

    /// Whether this rule allows all that the other one does. A `*` of the other one is covered only
    /// by a `*`, and a rule for all names only by such a rule.
    boolean covers(Rule other);

    /// Allows actions on resources.
    ///
    /// @param groups API groups; the empty text is the core group
    /// @param resources plural names; `pods/log` for a subresource, `*/scale` for a subresource of
    ///   all resources
    /// @param names object names that the rule is limited to; empty for all objects and for
    ///   requests without a name
    record OnResources(
            List<String> verbs, List<String> groups, List<String> resources, List<String> names)
            implements Rule {
        public OnResources {
            verbs = List.copyOf(verbs);
            groups = List.copyOf(groups);
            resources = List.copyOf(resources);
            names = List.copyOf(names);
        }

        @Override
        public boolean allows(Action action) {
            return action instanceof Action.OnResource requested
                    && contains(verbs, requested.verb())
                    && contains(groups, requested.group())
                    && containsResource(requested.resource(), requested.subresource())
                    && (names.isEmpty() || names.contains(requested.name()));
        }

        @Override
        public boolean covers(Rule other) {
            return other instanceof OnResources asked
                    && containsAll(verbs, asked.verbs)
                    && containsAll(groups, asked.groups)
                    && coversResources(asked.resources)
                    && (names.isEmpty()
                            || (!asked.names.isEmpty()
                                    && lookup(names, asked.names).containsAll(asked.names)));
        }

        private boolean coversResources(List<String> asked) {
            Collection<String> held = lookup(resources, asked);
            return asked.stream()
                    .allMatch(each ->
                            contains(held, each)
                                    || (each.contains("/")
                                            && held.contains(
                                                    ALL + each.substring(each.indexOf('/')))));
        }

        private boolean containsResource(String resource, String subresource) {
            return subresource.isEmpty()
                    ? contains(resources, resource)
                    : contains(resources, resource + "/" + subresource)
                            || resources.contains(ALL + "/" + subresource);
        }
    }

    /// Allows actions on non-resource paths.
    ///
    /// @param paths complete paths, or prefixes that end with `*`
    record OnPaths(List<String> verbs, List<String> paths) implements Rule {
        public OnPaths {
            verbs = List.copyOf(verbs);
            paths = List.copyOf(paths);
        }

        @Override
        public boolean allows(Action action) {
            return action instanceof Action.OnPath requested
                    && contains(verbs, requested.verb())
                    && containsPath(requested.path());
        }

        @Override
        public boolean covers(Rule other) {
            return other instanceof OnPaths asked
                    && containsAll(verbs, asked.verbs)
                    && asked.paths.stream().allMatch(this::containsPath);
        }

        private boolean containsPath(String requested) {
            return paths.stream().anyMatch(path -> matchesPath(path, requested));
        }

        private static boolean matchesPath(String path, String requested) {
            int end = path.length();
            while (path.startsWith(ALL, end - 1)) {
                end--;
            }
            return end < path.length()
                    ? requested.regionMatches(0, path, 0, end)
                    : requested.equals(path);
        }
    }

    private static boolean contains(Collection<String> allowed, String requested) {
        return allowed.contains(requested) || allowed.contains(ALL);
    }

    private static boolean containsAll(List<String> allowed, List<String> requested) {
        return allowed.contains(ALL) || lookup(allowed, requested).containsAll(requested);
    }

    /// The allowed values in a form in which the requested ones are found in linear time.
    private static Collection<String> lookup(List<String> allowed, List<String> requested) {
        return requested.size() > 1 ? new HashSet<>(allowed) : allowed;
    }
}
