package io.leme.gateway.admission.config;

import io.leme.gateway.admission.plugin.EventRateLimit;
import io.leme.gateway.admission.plugin.LimitedResources;
import io.leme.gateway.admission.plugin.QuotaScope;
import io.leme.gateway.configfile.ConfigField;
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

    private record EventLimits(ConfigField limits) {}

    private record EventLimit(
            ConfigField type, ConfigField qps, ConfigField burst, ConfigField cacheSize) {}

    private record Quota(List<Limited> limitedResources) {}

    private record Limited(
            String apiGroup,
            ConfigField resource,
            List<String> matchContains,
            List<MatchScope> matchScopes) {}

    private record MatchScope(ConfigField scopeName, ConfigField operator, ConfigField values) {}

    private LimitSections() {}

    static List<EventRateLimit.Limit> events(ConfigField section) {
        var versions = List.of("eventratelimit.admission.k8s.io/v1alpha1");
        ConfigField limits = section.asKind(EventLimits.class, "Configuration", versions).limits;
        return limits.notEmpty("must not be empty").asList(EventLimit.class).stream()
                .map(LimitSections::eventLimit)
                .toList();
    }

    private static EventRateLimit.Limit eventLimit(EventLimit limit) {
        var scope = limit.type.oneOf(EventRateLimit.Scope.values(), ApiEnum::text);
        int buckets = limit.cacheSize.integer();
        limit.cacheSize.check(
                buckets >= 0 || scope == EventRateLimit.Scope.SERVER, "must not be negative");
        return new EventRateLimit.Limit(
                scope, positive(limit.qps), positive(limit.burst), buckets > 0 ? buckets : BUCKETS);
    }

    private static int positive(ConfigField field) {
        field.check(field.integer() > 0, "must be positive");
        return field.integer();
    }

    static LimitedResources quota(ConfigField section) {
        String kind =
                section.at("apiVersion").text().equals(QUOTA_V1)
                        ? "ResourceQuotaConfiguration"
                        : "Configuration";
        Map<GroupResource, List<String>> names = new HashMap<>();
        List<QuotaScope> scopes = new ArrayList<>();
        for (Limited each : section.asKind(Quota.class, kind, QUOTA_VERSIONS).limitedResources) {
            String resource = each.resource.requiredText();
            if (!resource.isEmpty()) {
                names.computeIfAbsent(
                                new GroupResource(each.apiGroup, resource), _ -> new ArrayList<>())
                        .addAll(each.matchContains);
            }
            each.matchScopes.forEach(scope -> scopes.add(scope(scope)));
        }
        return new LimitedResources(names, scopes);
    }

    /// A scope that no object can match is refused, because it would limit nothing.
    private static QuotaScope scope(MatchScope scope) {
        String name = scope.scopeName.oneOf(QuotaScope.NAMES);
        var operators = List.of("DoesNotExist", "Exists", "In", "NotIn");
        if (name.endsWith("Class") && scope.operator.oneOf(operators).endsWith("In")) {
            scope.values.notEmpty("for the operators In and NotIn");
        }
        return new QuotaScope(name, scope.operator.text(), scope.values.texts());
    }
}
