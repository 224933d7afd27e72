package io.leme.gateway.server.access;

import io.leme.gateway.admission.optional.EventRateLimit;
import io.leme.gateway.admission.plugin.LimitedResources;
import io.leme.gateway.admission.plugin.QuotaScope;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.view.ApiEnum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the configurations of the admission plugins `EventRateLimit` and `ResourceQuota`.
final class LimitSections {
    private static final int BUCKETS = 4096;
    private static final String QUOTA_V1 = "apiserver.config.k8s.io/v1";
    private static final List<String> QUOTA_VERSIONS =
            List.of(
                    QUOTA_V1,
                    "resourcequota.admission.k8s.io/v1beta1",
                    "resourcequota.admission.k8s.io/v1alpha1");

    private LimitSections() {}

    static List<EventRateLimit.Limit> events(ConfigField section) {
        AdmissionFile.typed(
                section,
                "Configuration",
                List.of("eventratelimit.admission.k8s.io/v1alpha1"),
                "limits");
        List<ConfigField> limits = section.at("limits").elements();
        if (limits.isEmpty()) {
            section.at("limits").required("must not be empty");
        }
        return limits.stream().map(LimitSections::eventLimit).toList();
    }

    private static EventRateLimit.Limit eventLimit(ConfigField limit) {
        ConfigField type = limit.only("type", "qps", "burst", "cacheSize").at("type");
        type.oneOf(ApiEnum.texts(EventRateLimit.Scope.values()));
        var scope =
                ApiEnum.of(EventRateLimit.Scope.class, type.value())
                        .orElse(EventRateLimit.Scope.SERVER);
        int buckets = AdmissionFile.integer(limit.at("cacheSize"));
        if (buckets < 0 && scope != EventRateLimit.Scope.SERVER) {
            limit.at("cacheSize").invalid("must not be negative");
        }
        return new EventRateLimit.Limit(
                scope,
                positive(limit.at("qps")),
                positive(limit.at("burst")),
                buckets > 0 ? buckets : BUCKETS);
    }

    private static int positive(ConfigField field) {
        int value = AdmissionFile.integer(field);
        if (value <= 0) {
            field.invalid("must be positive");
        }
        return value;
    }

    static LimitedResources quota(ConfigField section) {
        String kind =
                section.at("apiVersion").text().equals(QUOTA_V1)
                        ? "ResourceQuotaConfiguration"
                        : "Configuration";
        AdmissionFile.typed(section, kind, QUOTA_VERSIONS, "limitedResources");
        Map<GroupResource, List<String>> names = new HashMap<>();
        List<QuotaScope> scopes = new ArrayList<>();
        for (ConfigField each : section.at("limitedResources").elements()) {
            each.only("apiGroup", "resource", "matchContains", "matchScopes");
            String group = each.at("apiGroup").text();
            String resource = each.at("resource").requiredText();
            List<String> parts = texts(each.at("matchContains"));
            if (!resource.isEmpty()) {
                names.computeIfAbsent(new GroupResource(group, resource), _ -> new ArrayList<>())
                        .addAll(parts);
            }
            each.at("matchScopes").elements().forEach(scope -> scopes.add(scope(scope)));
        }
        return new LimitedResources(names, scopes);
    }

    /// A scope that no object can match is refused, because it would limit nothing.
    private static QuotaScope scope(ConfigField scope) {
        String name =
                scope.only("scopeName", "operator", "values")
                        .at("scopeName")
                        .oneOf(QuotaScope.NAMES);
        ConfigField operator = scope.at("operator");
        List<String> values = texts(scope.at("values"));
        if (name.endsWith("Class")
                && operator.oneOf(List.of("DoesNotExist", "Exists", "In", "NotIn")).endsWith("In")
                && values.isEmpty()) {
            scope.at("values").required("for the operators In and NotIn");
        }
        return new QuotaScope(name, operator.text(), values);
    }

    private static List<String> texts(ConfigField list) {
        return list.elements().stream().map(ConfigField::text).toList();
    }
}
