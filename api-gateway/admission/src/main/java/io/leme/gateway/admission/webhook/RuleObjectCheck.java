package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Refuses webhook configurations, policies and bindings whose name is reserved for those from
/// files, and warns of webhook rules that have no effect.
///
/// @param reservesNames whether such a name is refused, and not only warned of
/// @param excludesReviews whether token and access reviews are kept from webhooks
public record RuleObjectCheck(boolean reservesNames, boolean excludesReviews)
        implements AdmissionPlugin {
    /// The end of the names of objects from files.
    public static final String STATIC_SUFFIX = ".static.k8s.io";

    private static final String RESERVED =
            ("names ending with \"%s\" are reserved for static manifest-based"
                            + " configurations and cannot be managed via the API")
                    .formatted(STATIC_SUFFIX);
    private static final Map<String, Set<String>> REVIEWS =
            Map.of(
                    "authentication.k8s.io", Set.of("selfsubjectreviews", "tokenreviews"),
                    "authorization.k8s.io",
                            Set.of(
                                    "localsubjectaccessreviews",
                                    "selfsubjectaccessreviews",
                                    "selfsubjectrulesreviews",
                                    "subjectaccessreviews"));

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null
                || !request.subresource().isEmpty()
                || !(request.isOfPolicy() || request.isOfWebhookConfiguration())) {
            return;
        }
        String name = ObjectMeta.of(object).name();
        if (name.endsWith(STATIC_SUFFIX)) {
            if (reservesNames && request.oldObject() == null) {
                throw ApiErrors.invalid(
                        request.kind().groupKind(),
                        name,
                        List.of(FieldError.invalid("metadata.name", name, RESERVED)));
            }
            request.warnings().accept("metadata.name: " + RESERVED);
        }
        JsonNode webhooks = object.path("webhooks");
        for (int i = 0; excludesReviews && i < webhooks.size(); i++) {
            JsonNode rules = webhooks.path(i).path("rules");
            for (int j = 0; j < rules.size(); j++) {
                for (String review : namedReviews(rules.path(j))) {
                    request.warnings().accept(withoutEffect(i, j, review));
                }
            }
        }
    }

    private static String withoutEffect(int webhook, int rule, String review) {
        return "webhooks[%d].rules[%d]: %s is excluded from admission webhooks;"
                        .formatted(webhook, rule, review)
                + " this rule will have no effect";
    }

    /// A rule with a wildcard is not taken to be about reviews.
    private static List<String> namedReviews(JsonNode rule) {
        List<String> groups = TextList.of(rule.path("apiGroups"));
        List<String> resources = TextList.of(rule.path("resources"));
        if (groups.contains("*") || resources.contains("*")) {
            return List.of();
        }
        return groups.stream()
                .filter(REVIEWS::containsKey)
                .distinct()
                .flatMap(group ->
                        resources.stream()
                                .filter(REVIEWS.getOrDefault(group, Set.of())::contains)
                                .map(each -> each + "." + group))
                .distinct()
                .toList();
    }
}
