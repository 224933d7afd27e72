package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ResourceClaims of pods, and the pods of ResourceClaims.
public final class DeviceClaims {
    public static final String GROUP = "resource.k8s.io";
    public static final ApiKind CLAIM = ApiKind.v1(GROUP, "ResourceClaim", "resourceclaims");
    public static final ApiKind SLICE = ApiKind.v1(GROUP, "ResourceSlice", "resourceslices");
    public static final ApiKind TAINT_RULE =
            ApiKind.v1(GROUP, "DeviceTaintRule", "devicetaintrules");

    /// Keeps a claim that the scheduler has allocated until it is deallocated.
    public static final String FINALIZER = "resource.kubernetes.io/delete-protection";

    private DeviceClaims() {}

    /// Whether an entry of `spec.resourceClaims` is yet to get its claim from its template.
    public static boolean awaitsClaim(KubeObject pod, JsonNode entry) {
        return !entry.has("resourceClaimName") && statusOf(pod, entry).isEmpty();
    }

    /// The claim of an entry of `spec.resourceClaims`; empty if it has none yet, or needs none.
    public static Optional<String> nameOf(KubeObject pod, JsonNode entry) {
        return (entry.has("resourceClaimName") ? Optional.of(entry) : statusOf(pod, entry))
                .map(holder -> holder.path("resourceClaimName").textValue());
    }

    /// All claims of a pod, also the one for its extended resources.
    public static List<NamespacedName> of(KubeObject pod) {
        JsonNode entries = pod.spec().path("resourceClaims");
        JsonNode extended = pod.status().path("extendedResourceClaimStatus");
        if (entries.isEmpty() && extended.isEmpty()) {
            return List.of();
        }
        return Stream.concat(
                        entries.valueStream().flatMap(entry -> nameOf(pod, entry).stream()),
                        Stream.ofNullable(extended.path("resourceClaimName").textValue()))
                .distinct()
                .map(name -> new NamespacedName(pod.namespace(), name))
                .toList();
    }

    private static Optional<JsonNode> statusOf(KubeObject pod, JsonNode entry) {
        return pod.status()
                .path("resourceClaimStatuses")
                .valueStream()
                .filter(each -> each.path("name").equals(entry.path("name")))
                .findFirst();
    }

    /// The generation of the pool that a ResourceSlice belongs to.
    public static long poolGeneration(KubeObject slice) {
        return slice.spec().at("/pool/generation").asLong();
    }

    /// The slices of one pool that have its newest generation, in the order of their names.
    public static List<KubeObject> newestOfPool(List<KubeObject> slices) {
        long newest = slices.stream().mapToLong(DeviceClaims::poolGeneration).max().orElse(0);
        return slices.stream()
                .filter(slice -> poolGeneration(slice) == newest)
                .sorted(Comparator.comparing(KubeObject::name))
                .toList();
    }

    public static boolean isAllocated(KubeObject claim) {
        return claim.status().has("allocation");
    }

    /// The devices of an allocation.
    public static JsonNode results(JsonNode allocation) {
        return allocation.path("devices").path("results");
    }

    public static JsonNode consumers(KubeObject claim) {
        return claim.status().path("reservedFor");
    }

    public static boolean isReservedFor(KubeObject claim, KubeObject pod) {
        return consumers(claim)
                .valueStream()
                .anyMatch(each -> each.path("uid").asText().equals(pod.uid()));
    }

    /// A copy of the status of a claim, with the pod as one more consumer.
    public static ObjectNode reservedFor(KubeObject claim, KubeObject pod) {
        ObjectNode status = claim.copyOfStatus();
        status.withArrayProperty("reservedFor")
                .addObject()
                .put("resource", ApiKind.POD.resource())
                .put("name", pod.name())
                .put("uid", pod.uid());
        return status;
    }

    /// A copy of the status of a claim, without its devices and consumers.
    public static ObjectNode deallocated(KubeObject claim) {
        return claim.copyOfStatus().remove(List.of("allocation", "reservedFor", "devices"));
    }

    /// Adds or removes [#FINALIZER], unless that changes nothing.
    public static KubeObject protect(ApiClient client, KubeObject claim, boolean on) {
        List<String> finalizers = new ArrayList<>(claim.meta().finalizers());
        if (finalizers.contains(FINALIZER) == on) {
            return claim;
        }
        if (!finalizers.remove(FINALIZER)) {
            finalizers.add(FINALIZER);
        }
        return client.update(claim, changed -> ObjectMeta.of(changed).setFinalizers(finalizers));
    }
}
