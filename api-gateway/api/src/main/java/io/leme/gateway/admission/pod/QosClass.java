package io.leme.gateway.admission.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.view.ApiEnum;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/// The quality of service of a pod, which follows from its requests and limits of CPU and memory.
public enum QosClass implements ApiEnum {
    /// The pod, or else each container, has limits that equal its requests.
    GUARANTEED,
    BURSTABLE,
    /// There are neither requests nor limits. An amount of 0 counts as none.
    BEST_EFFORT;

    /// The resources that decide the class.
    public static final List<String> RESOURCES = List.of("cpu", "memory");

    /// The resources of the pod as a whole, where it has them, take the place of its containers'.
    public static QosClass of(JsonNode spec) {
        JsonNode own = spec.path("resources");
        boolean hasOwn =
                Stream.of("requests", "limits")
                        .flatMap(list -> own.path(list).propertyStream())
                        .anyMatch(amount -> PodUsage.isPodLevel(amount.getKey()));
        return hasOwn ? ofOwners(List.of(spec)) : ofContainers(spec);
    }

    /// Without the fix of Kubernetes 1.37, even empty resources of the pod hide its containers'.
    public static QosClass of(JsonNode spec, Features features) {
        return spec.has("resources")
                        && !features.enabled(FeatureGate.POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS)
                ? ofOwners(List.of(spec))
                : of(spec);
    }

    public static QosClass ofContainers(JsonNode spec) {
        return ofOwners(PodAdmission.containers(spec));
    }

    private static QosClass ofOwners(List<JsonNode> owners) {
        boolean asks = false;
        boolean guaranteed = true;
        for (JsonNode owner : owners) {
            JsonNode resources = owner.path("resources");
            for (String name : RESOURCES) {
                BigDecimal request = Quantity.amountOrZero(resources.path("requests").path(name));
                BigDecimal limit = Quantity.amountOrZero(resources.path("limits").path(name));
                asks |= request.signum() > 0 || limit.signum() > 0;
                guaranteed &= limit.signum() > 0 && limit.compareTo(request) == 0;
            }
        }
        if (!asks) {
            return BEST_EFFORT;
        }
        return guaranteed ? GUARANTEED : BURSTABLE;
    }
}
