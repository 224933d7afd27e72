package io.leme.gateway.fault;

import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.util.Optional;
import java.util.regex.Pattern;

/// A request, or an event of a watch.
///
/// @param namespace empty for all namespaces and for cluster-scoped kinds
/// @param name of the object, or its `generateName` if it has none yet; empty for a collection
/// @param selectors of a list or watch, as sent
/// @param event the type of an event; empty for a request
record FaultTarget(
        User user,
        String verb,
        ResourceDefinition definition,
        String subresource,
        String namespace,
        String name,
        String selectors,
        Optional<WatchSignal.ChangeType> event) {
    /// What `generateName` appends, or the time that client-go appends to the name of an Event.
    private static final Pattern RANDOM_SUFFIX =
            Pattern.compile("[bcdfghjklmnpqrstvwxz2456789]{5}$|\\.[0-9a-f]{16}$");

    /// An event of this watch.
    FaultTarget of(WatchSignal.Changed change) {
        NamespacedName object = change.object().name();
        return new FaultTarget(
                user,
                verb,
                definition,
                subresource,
                object.namespace(),
                object.name(),
                selectors,
                Optional.of(change.type()));
    }

    GroupResource resource() {
        return definition.resource().groupResource();
    }

    /// What is the same in every run of a test. The names of users and namespaces are not, and
    /// neither is the end of a generated name.
    String repeatablePart() {
        boolean isNamespace = resource().equals(new GroupResource("", "namespaces"));
        return action() + " " + (isNamespace ? "" : RANDOM_SUFFIX.matcher(name).replaceFirst(""));
    }

    /// The same text for equal targets, and only for them.
    String identity() {
        return String.join("\n", user.name(), action(), namespace, name, selectors);
    }

    /// The text for the status of a rule.
    String describe() {
        String object;
        if (name.isEmpty()) {
            object = namespace.isEmpty() ? "" : "in " + namespace;
        } else {
            object =
                    definition.namespaced() && !namespace.isEmpty() ? namespace + "/" + name : name;
        }
        return (action() + " " + object).strip();
    }

    private String action() {
        return event.map(WatchSignal.ChangeType::name).orElse(verb)
                + " "
                + resource()
                + (subresource.isEmpty() ? "" : "/" + subresource);
    }
}
