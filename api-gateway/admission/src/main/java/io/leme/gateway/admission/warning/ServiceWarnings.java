package io.leme.gateway.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.util.List;
import java.util.function.Consumer;

/// Warns of fields of a service that are deprecated, or that its type ignores.
final class ServiceWarnings {
    private static final String HINTS = "service.kubernetes.io/topology-aware-hints";

    private ServiceWarnings() {}

    static void about(JsonNode service, Consumer<String> warnings) {
        if (service.path("metadata").path("annotations").has(HINTS)) {
            warnings.accept(
                    ("annotation %s is deprecated, please use service.kubernetes.io/topology-mode"
                                    + " instead")
                            .formatted(HINTS));
        }
        JsonNode spec = service.path("spec");
        var view = new ServiceView(spec);
        boolean isExternal = view.is(ServiceType.EXTERNAL_NAME);
        if (view.isHeadless()) {
            headless(spec, warnings);
        } else if (spec.has("externalIPs")) {
            warnings.accept(
                    isExternal
                            ? "spec.externalIPs is ignored when spec.type is \"ExternalName\""
                            : "spec.externalIPs is deprecated and may no longer be implemented"
                                    + " in some clusters");
        }
        if (!isExternal && spec.has("externalName")) {
            warnings.accept("spec.externalName is ignored when spec.type is not \"ExternalName\"");
        }
        if (spec.path("trafficDistribution").asText().equals("PreferClose")) {
            warnings.accept(
                    "spec.trafficDistribution: \"PreferClose\" is deprecated; use"
                            + " \"PreferSameZone\"");
        }
    }

    private static void headless(JsonNode spec, Consumer<String> warnings) {
        for (String field : List.of("loadBalancerIP", "externalIPs")) {
            if (spec.has(field)) {
                warnings.accept("spec." + field + " is ignored for headless services");
            }
        }
        if (spec.path("sessionAffinity").asText().equals("ClientIP")) {
            warnings.accept("spec.SessionAffinity is ignored for headless services");
        }
    }
}
