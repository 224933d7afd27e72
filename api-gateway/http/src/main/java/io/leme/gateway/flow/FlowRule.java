package io.leme.gateway.flow;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authz.Action;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A rule of a flow schema: which requests of which users it matches.
///
/// @param subjects one of them has to match the user
/// @param actions one of them has to match the request
record FlowRule(List<Predicate<User>> subjects, List<Predicate<Action>> actions) {
    private static final String ALL = "*";

    static FlowRule of(JsonNode rule) {
        return new FlowRule(
                rule.path("subjects").valueStream().map(FlowRule::subject).toList(),
                Stream.concat(
                                rule.path("resourceRules").valueStream().map(FlowRule::resources),
                                rule.path("nonResourceRules").valueStream().map(FlowRule::paths))
                        .toList());
    }

    boolean matches(User user, Action action) {
        return any(subjects, user) && any(actions, action);
    }

    private static <T> boolean any(List<Predicate<T>> tests, T value) {
        for (Predicate<T> test : tests) {
            if (test.test(value)) {
                return true;
            }
        }
        return false;
    }

    private static Predicate<User> subject(JsonNode subject) {
        return switch (subject.path("kind").asText()) {
            case "User" -> named("", subject.at("/user/name").asText());
            case "ServiceAccount" ->
                    named(
                            "system:serviceaccount:%s:"
                                    .formatted(subject.at("/serviceAccount/namespace").asText()),
                            subject.at("/serviceAccount/name").asText());
            case "Group" -> {
                String group = subject.at("/group/name").asText();
                yield user -> group.equals(ALL) || user.groups().contains(group);
            }
            default -> _ -> false;
        };
    }

    private static Predicate<User> named(String prefix, String name) {
        String whole = prefix + name;
        return name.equals(ALL)
                ? user -> user.name().startsWith(prefix)
                : user -> user.name().equals(whole);
    }

    private static Predicate<Action> resources(JsonNode rule) {
        Predicate<String> verbs = oneOf(rule.path("verbs"));
        Predicate<String> groups = oneOf(rule.path("apiGroups"));
        Predicate<String> resources = oneOf(rule.path("resources"));
        Predicate<String> namespaces = oneOf(rule.path("namespaces"));
        boolean clusterScope = rule.path("clusterScope").asBoolean();
        return action ->
                action instanceof Action.OnResource asked
                        && verbs.test(asked.verb())
                        && groups.test(asked.group())
                        && resources.test(
                                asked.subresource().isEmpty()
                                        ? asked.resource()
                                        : asked.resource() + "/" + asked.subresource())
                        && (asked.namespace().isEmpty()
                                ? clusterScope
                                : namespaces.test(asked.namespace()));
    }

    private static Predicate<Action> paths(JsonNode rule) {
        Predicate<String> verbs = oneOf(rule.path("verbs"));
        List<Predicate<String>> paths =
                TextList.of(rule.path("nonResourceURLs")).stream().map(FlowRule::path).toList();
        return action ->
                action instanceof Action.OnPath asked
                        && verbs.test(asked.verb())
                        && any(paths, asked.path());
    }

    /// As in kube-apiserver, a path also matches those below it, with or without a final `/*`.
    private static Predicate<String> path(String pattern) {
        String stem = pattern.endsWith(ALL) ? pattern.substring(0, pattern.length() - 1) : pattern;
        String prefix = stem.endsWith("/") ? stem : stem + "/";
        return path -> path.equals(pattern) || path.startsWith(prefix);
    }

    private static Predicate<String> oneOf(JsonNode names) {
        Set<String> all = Set.copyOf(TextList.of(names));
        return all.contains(ALL) ? _ -> true : all::contains;
    }
}
