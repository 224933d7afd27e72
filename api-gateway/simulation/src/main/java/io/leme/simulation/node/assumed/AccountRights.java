package io.leme.simulation.node.assumed;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.TextList;
import java.util.List;
import java.util.stream.Stream;

/// The rules of the roles that are bound to a service account in one namespace.
record AccountRights(List<JsonNode> rules) {
    static final AccountRights NONE = new AccountRights(List.of());

    boolean mayCreate(ConfigKind kind) {
        return on(kind).anyMatch(rule -> has(rule, "verbs", "create"));
    }

    boolean mayChange(ConfigKind kind, String name) {
        return on(kind).filter(AccountRights::changes)
                .map(rule -> TextList.of(rule.path("resourceNames")))
                .anyMatch(names -> names.isEmpty() || names.contains(name));
    }

    /// The objects that rules name, for any verb. A rule can't limit `create` to a name, so charts
    /// name the object in the rule for `get`.
    List<String> names(ConfigKind kind) {
        return on(kind).flatMap(rule -> TextList.of(rule.path("resourceNames")).stream()).toList();
    }

    /// The resources whose status the account may write, as `RESOURCE.GROUP`. It is their
    /// controller.
    Stream<String> controlledResources() {
        return rules.stream().filter(AccountRights::changes).flatMap(AccountRights::withStatus);
    }

    private static Stream<String> withStatus(JsonNode rule) {
        List<String> groups = TextList.of(rule.path("apiGroups"));
        return TextList.of(rule.path("resources")).stream()
                .filter(resource -> resource.endsWith("/status"))
                .map(resource -> resource.substring(0, resource.indexOf('/')))
                .flatMap(resource ->
                        groups.stream()
                                .filter(group -> group.contains("."))
                                .map(group -> resource + "." + group));
    }

    private Stream<JsonNode> on(ConfigKind kind) {
        return rules.stream()
                .filter(rule ->
                        has(rule, "apiGroups", "")
                                && has(rule, "resources", kind.api().resource()));
    }

    private static boolean changes(JsonNode rule) {
        return has(rule, "verbs", "update") || has(rule, "verbs", "patch");
    }

    private static boolean has(JsonNode rule, String list, String value) {
        List<String> values = TextList.of(rule.path(list));
        return values.contains(value) || values.contains("*");
    }
}
