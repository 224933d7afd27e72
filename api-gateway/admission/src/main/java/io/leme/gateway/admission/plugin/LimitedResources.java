package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The resources and scopes that may be used only in namespaces with a quota for them.
///
/// @param names by resource, texts of which the name of a usage has to contain one to be limited
/// @param scopes objects that match one need a quota with a scope of that name which they match too
public record LimitedResources(Map<GroupResource, List<String>> names, List<QuotaScope> scopes) {
    public static final LimitedResources NONE = new LimitedResources(Map.of(), List.of());

    public LimitedResources {
        names = Map.copyOf(names);
        scopes = List.copyOf(scopes);
    }

    boolean isEmpty() {
        return names.isEmpty() && scopes.isEmpty();
    }

    /// Refuses an object that uses something limited for which there is no quota.
    ///
    /// @param quotas all of the namespace
    void requireQuotas(
            AdmissionRequest request,
            ObjectNode object,
            Map<String, BigDecimal> usage,
            List<ObjectNode> quotas) {
        GroupResource resource = request.resource().groupResource();
        List<String> parts = names.getOrDefault(resource, List.of());
        Set<String> lacking = new TreeSet<>();
        usage.forEach((name, amount) -> {
            if (amount.signum() > 0 && parts.stream().anyMatch(name::contains)) {
                lacking.add(name);
            }
        });
        List<QuotaScope> uncovered = new ArrayList<>(scopes);
        uncovered.removeIf(scope -> !scope.matches(resource, object));
        for (ObjectNode quota : quotas) {
            if (QuotaScope.matches(quota.path("spec"), resource, object)) {
                lacking.removeIf(quota.path("status").path("hard")::has);
            }
            for (QuotaScope scope : QuotaScope.of(quota.path("spec"))) {
                uncovered.removeIf(each ->
                        each.name().equals(scope.name()) && scope.matches(resource, object));
            }
        }
        if (!lacking.isEmpty()) {
            throw request.forbidden("insufficient quota to consume: " + String.join(",", lacking));
        }
        if (!uncovered.isEmpty()) {
            throw ApiErrors.unknown(
                    "insufficient quota to match these scopes: "
                            + uncovered.stream()
                                    .map(QuotaScope::toString)
                                    .collect(Collectors.joining(" ", "[", "]")));
        }
    }
}
