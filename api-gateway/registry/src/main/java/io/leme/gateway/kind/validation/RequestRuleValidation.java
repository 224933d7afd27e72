package io.leme.gateway.kind.validation;

import io.leme.machinery.meta.format.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates rules that match requests: the resources of webhooks and admission policies, and the
/// verbs, namespaces and URL paths of flow schemas. A `*` matches all.
final class RequestRuleValidation {
    private static final String ANY = "*";
    private static final List<String> VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "proxy",
                    "update",
                    "watch");

    private RequestRuleValidation() {}

    /// `RESOURCE`, `RESOURCE/SUBRESOURCE`, and patterns with `*` for either part. A resource is not
    /// named again after a pattern that includes it.
    static void resources(ValidatedField resources) {
        Set<String> withAllSubresources = new HashSet<>();
        Set<String> ofAllResources = new HashSet<>();
        boolean lastHasNoSubresource = false;
        for (ValidatedField each : resources.elements()) {
            String text = each.text();
            int slash = text.indexOf('/');
            if (text.isEmpty()) {
                each.required("");
                continue;
            }
            if (slash < 0) {
                lastHasNoSubresource = !text.equals(ANY);
                continue;
            }
            String resource = text.substring(0, slash);
            String subresource = text.substring(slash + 1);
            if (withAllSubresources.contains(resource)) {
                each.invalid(included(resource + "/*", text));
            }
            if (ofAllResources.contains(subresource)) {
                each.invalid(included("*/" + subresource, text));
            }
            if (subresource.equals(ANY)) {
                withAllSubresources.add(resource);
            }
            if (resource.equals(ANY)) {
                ofAllResources.add(subresource);
            }
        }
        List<String> texts = resources.texts();
        if (texts.size() > 1 && texts.contains("*/*")) {
            resources.invalid("if '*/*' is present, must not specify other resources");
        }
        if (texts.contains(ANY) && lastHasNoSubresource) {
            resources.invalid(
                    "if '*' is present, must not specify other resources without subresources");
        }
    }

    private static String included(String pattern, String text) {
        return "if '" + pattern + "' is present, must not specify " + text;
    }

    static void verbs(ValidatedField verbs) {
        List<String> texts = verbs.texts();
        if (!texts.contains(ANY) && !VERBS.containsAll(texts)) {
            verbs.notSupported(VERBS);
        }
    }

    static void namespaces(ValidatedField namespaces) {
        for (ValidatedField each : namespaces.elements()) {
            if (!each.text().equals(ANY)) {
                NameRules.dnsLabel(each.text())
                        .forEach(problem ->
                                each.invalid(
                                        "each member of this list must be '*' or a DNS-1123 label; "
                                                + problem));
            }
        }
    }

    static void paths(ValidatedField paths) {
        for (ValidatedField each : paths.elements()) {
            String path = each.text();
            int wildcard = path.indexOf('*');
            if (path.equals(ANY) || path.equals("/")) {
                continue;
            }
            if (path.isEmpty()) {
                each.invalid("must not be empty");
            } else if (!path.startsWith("/")) {
                each.invalid("must start with slash");
            } else if (path.contains(" ")) {
                each.invalid("must not contain white-space");
            } else if (path.contains("//")) {
                each.invalid("must not contain double slash");
            } else if (wildcard >= 0 && (wildcard != path.length() - 1 || !path.endsWith("/*"))) {
                each.invalid("wildcard can only do suffix matching");
            }
        }
    }
}
