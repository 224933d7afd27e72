package io.leme.gateway.audit;

import io.leme.machinery.meta.User;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A rule of the policy. An empty list matches everything.
///
/// @param namespaces the empty name stands for resources without a namespace
/// @param nonResourceUrls paths, which may end with `*`
/// @param scope includes what the policy says for all rules
public record AuditRule(
        Set<String> users,
        Set<String> userGroups,
        Set<String> verbs,
        List<Resources> resources,
        Set<String> namespaces,
        List<String> nonResourceUrls,
        AuditPolicy.Scope scope) {
    private static final String ANY = "*";

    /// Resources of one API group, or of all groups for `*`.
    ///
    /// @param resources `pods`, `pods/log`, `pods/*`, `*/scale` or `*`
    public record Resources(String group, List<String> resources, Set<String> names) {
        boolean include(AuditedObject object) {
            if (!group.equals(ANY) && !group.equals(object.resource().group())) {
                return false;
            }
            if (!isAllowedBy(names, object.name())) {
                return false;
            }
            for (String pattern : resources) {
                if (matches(pattern, object.resource().resource(), object.subresource())) {
                    return true;
                }
            }
            return resources.isEmpty();
        }

        /// As in Kubernetes, `pods/*` includes pods themselves.
        private static boolean matches(String pattern, String resource, String subresource) {
            int slash = pattern.indexOf('/');
            if (slash < 0) {
                return pattern.equals(ANY) || (subresource.isEmpty() && pattern.equals(resource));
            }
            boolean ofResource = slash == resource.length() && pattern.startsWith(resource);
            boolean ofSubresource =
                    !subresource.isEmpty()
                            && pattern.length() - slash - 1 == subresource.length()
                            && pattern.endsWith(subresource);
            return ofSubresource
                    ? ofResource || pattern.startsWith("*/")
                    : ofResource && pattern.length() == slash + 2 && pattern.endsWith(ANY);
        }
    }

    boolean matches(Optional<User> user, AuditedRequest request) {
        return matches(user) && isAllowedBy(verbs, request.verb()) && matchesTarget(request);
    }

    boolean hasNamesIn(String group) {
        return resources.stream()
                .anyMatch(each ->
                        !each.names().isEmpty()
                                && (each.group().equals(ANY) || each.group().equals(group)));
    }

    private boolean matches(Optional<User> user) {
        if (user.isEmpty()) {
            return users.isEmpty() && userGroups.isEmpty();
        }
        return isAllowedBy(users, user.get().name())
                && (userGroups.isEmpty() || !Collections.disjoint(userGroups, user.get().groups()));
    }

    private boolean matchesTarget(AuditedRequest request) {
        if (request.object().isPresent()) {
            return nonResourceUrls.isEmpty() && matchesObject(request.object().get());
        }
        return namespaces.isEmpty() && resources.isEmpty() && matchesPath(request.path());
    }

    private boolean matchesObject(AuditedObject object) {
        if (!isAllowedBy(namespaces, object.namespace())) {
            return false;
        }
        for (Resources each : resources) {
            if (each.include(object)) {
                return true;
            }
        }
        return resources.isEmpty();
    }

    private boolean matchesPath(String path) {
        for (String url : nonResourceUrls) {
            if (url.endsWith(ANY)
                    ? path.regionMatches(0, url, 0, url.length() - 1)
                    : path.equals(url)) {
                return true;
            }
        }
        return nonResourceUrls.isEmpty();
    }

    private static boolean isAllowedBy(Set<String> allowed, String value) {
        return allowed.isEmpty() || allowed.contains(value);
    }
}
