package io.leme.gateway.fault;

import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.machinery.meta.User;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The `spec.match` of a rule. An empty set selects everything.
///
/// @param users selected together with the members of `groups`; one of the two is not empty
/// @param kinds kinds and plural names of resources, in lower case
record FaultSelector(
        Set<String> users,
        Set<String> groups,
        Set<String> verbs,
        Set<String> apiGroups,
        Set<String> kinds,
        Set<String> subresources,
        Set<String> namespaces,
        Set<String> names) {
    /// @param possibleVerbs those that can have the fault of the rule
    static FaultSelector parse(StrictField match, List<String> possibleVerbs) {
        match.only(
                "users",
                "groups",
                "verbs",
                "apiGroups",
                "kinds",
                "subresources",
                "namespaces",
                "names");
        var selector =
                new FaultSelector(
                        texts(match.at("users")),
                        texts(match.at("groups")),
                        texts(match.at("verbs")),
                        texts(match.at("apiGroups")),
                        texts(match.at("kinds")).stream()
                                .map(FaultSelector::lowerCase)
                                .collect(Collectors.toUnmodifiableSet()),
                        texts(match.at("subresources")),
                        texts(match.at("namespaces")),
                        texts(match.at("names")));
        if (selector.users.isEmpty() && selector.groups.isEmpty()) {
            match.at("users").required("users or groups must say whose requests get the fault");
        }
        if (!selector.verbs.isEmpty() && Collections.disjoint(selector.verbs, possibleVerbs)) {
            match.at("verbs").invalid("the fault needs one of " + String.join(", ", possibleVerbs));
        } else if (!ResourceDefinition.ALL_VERBS.containsAll(selector.verbs)) {
            match.at("verbs")
                    .invalid("the verbs are " + String.join(", ", ResourceDefinition.ALL_VERBS));
        }
        return selector;
    }

    private static Set<String> texts(StrictField list) {
        Set<String> texts = new HashSet<>();
        for (StrictField element : list.elements()) {
            String text = element.text();
            if (!element.isPresent()) {
                element.required("must be a string");
            } else if (text.equals("*")) {
                element.invalid("there are no wildcards; leave the list out to select all");
            }
            texts.add(text);
        }
        return Set.copyOf(texts);
    }

    boolean selects(User user) {
        return users.contains(user.name()) || !Collections.disjoint(groups, user.groups());
    }

    boolean selects(FaultTarget target) {
        ResourceDefinition definition = target.definition();
        return selects(target.user())
                && has(verbs, target.verb())
                && has(apiGroups, definition.resource().group())
                && (has(kinds, definition.resource().resource())
                        || has(kinds, lowerCase(definition.kind().kind())))
                && has(subresources, target.subresource())
                && has(namespaces, target.namespace())
                && has(names, target.name());
    }

    private static boolean has(Set<String> selected, String value) {
        return selected.isEmpty() || selected.contains(value);
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
