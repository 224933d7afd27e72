package io.leme.gateway.history;

import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Optional;
import java.util.Set;

/// The objects that a list of changes or a comparison is about.
///
/// @param group empty for all groups
/// @param resource a plural; empty for all
/// @param excluded plurals that are left out
/// @param namespace empty for all objects; the empty text for those without a namespace
/// @param name empty for all
record ObjectSelection(
        Optional<String> group,
        String resource,
        Set<String> excluded,
        Optional<String> namespace,
        String name) {
    ObjectSelection {
        excluded = Set.copyOf(excluded);
        if (name.contains("/") || namespace.orElse("").contains("/")) {
            throw ApiErrors.badRequest("a name or namespace must not contain a slash");
        }
    }

    /// @param groups in which the resource is served
    boolean matches(String plural, Set<String> groups) {
        return (resource.isEmpty() || resource.equals(plural))
                && !excluded.contains(plural)
                && group.map(groups::contains).orElse(true);
    }

    boolean matches(NamespacedName object) {
        return namespace.map(object.namespace()::equals).orElse(true)
                && (name.isEmpty() || name.equals(object.name()));
    }
}
