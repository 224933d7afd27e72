package io.leme.gateway.authz.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Rule;
import io.leme.machinery.meta.TextList;
import java.util.ArrayList;
import java.util.List;

/// Converts rules between [Rule] and the JSON of roles and reviews.
public final class PolicyRules {
    private static final String VERBS = "verbs";
    private static final String GROUPS = "apiGroups";
    private static final String RESOURCES = "resources";
    private static final String NAMES = "resourceNames";
    private static final String PATHS = "nonResourceURLs";

    private PolicyRules() {}

    /// The rules of a role.
    static List<Rule> of(JsonNode role) {
        List<Rule> rules = new ArrayList<>();
        for (JsonNode rule : role.path("rules")) {
            List<String> verbs = TextList.of(rule.path(VERBS));
            List<String> paths = TextList.of(rule.path(PATHS));
            rules.add(
                    paths.isEmpty()
                            ? new Rule.OnResources(
                                    verbs,
                                    TextList.of(rule.path(GROUPS)),
                                    TextList.of(rule.path(RESOURCES)),
                                    TextList.of(rule.path(NAMES)))
                            : new Rule.OnPaths(verbs, paths));
        }
        return List.copyOf(rules);
    }

    /// The JSON of a rule.
    public static ObjectNode toJson(Rule rule) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        switch (rule) {
            case Rule.OnResources(var verbs, var groups, var resources, var names) -> {
                put(json, VERBS, verbs);
                put(json, GROUPS, groups);
                put(json, RESOURCES, resources);
                if (!names.isEmpty()) {
                    put(json, NAMES, names);
                }
            }
            case Rule.OnPaths(var verbs, var paths) -> {
                put(json, VERBS, verbs);
                put(json, PATHS, paths);
            }
        }
        return json;
    }

    private static void put(ObjectNode json, String field, List<String> texts) {
        texts.forEach(json.putArray(field)::add);
    }
}
