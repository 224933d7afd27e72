package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.kind.network.allocation.StoreSharing;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.workqueue.IndependentSteps;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The lease in `kube-system` that says that this API server exists, and the removal of those of
/// servers that have been gone for an hour.
public final class IdentityLease {
    private static final String NAMESPACE = "kube-system";
    private static final int DURATION_SECONDS = 3600;
    private static final int MAX_LABEL_LENGTH = 63;
    private static final String URL = "leme.io/url";

    /// A gateway that no other machine reaches renews its lease every ten minutes.
    private static final Duration LATELY = Duration.ofMinutes(11);

    private final Optional<SystemObject> object;
    private final String host;
    private final String holder;
    private final InstantSource clock;

    /// The name differs from that of a kube-apiserver on the same machine, and of other gateways
    /// there, and stays the same over restarts.
    ///
    /// @param host name of this machine
    /// @param port of this gateway
    public IdentityLease(ResourceCatalog catalog, String host, int port, InstantSource clock) {
        var name = new NamespacedName(NAMESPACE, name(host, port));
        this.object = SystemObject.of(catalog, "coordination.k8s.io", "leases", name);
        this.host =
                host.substring(0, Math.min(host.length(), MAX_LABEL_LENGTH))
                        .replaceAll("[^A-Za-z0-9]+$", "");
        this.holder = name.name() + "_" + UUID.randomUUID();
        this.clock = clock;
    }

    /// The name of the lease, which is the id of the gateway.
    public static String name(String host, int port) {
        UUID hash = UUID.nameUUIDFromBytes((host + ":" + port).getBytes(StandardCharsets.UTF_8));
        return "apiserver-" + hash.toString().replace("-", "");
    }

    /// The URLs of the gateways that have renewed their leases lately.
    public static List<String> urls(ObjectLookup objects, Instant now) {
        return objects
                .all(new GroupVersionResource("coordination.k8s.io", "v1", "leases"), NAMESPACE)
                .stream()
                .filter(lease ->
                        KubernetesTime.parse(lease.path("spec").path("renewTime").asText(""))
                                .filter(now.minus(LATELY)::isBefore)
                                .isPresent())
                .map(lease -> ObjectMeta.of(lease).annotation(URL))
                .filter(url -> !url.isEmpty())
                .toList();
    }

    /// @param url by which clients reach this gateway
    public void renew(KeyFingerprints keys, String url) {
        String now = KubernetesTime.microseconds(clock.instant());
        object.ifPresent(each ->
                each.maintain(lease -> {
                    keys.writeTo(lease);
                    lease.withObject("/metadata/annotations").put(URL, url);
                    lease.withObject("/metadata/labels")
                            .put(StoreSharing.IDENTITY_LABEL, StoreSharing.IDENTITY)
                            .put(StoreSharing.GATEWAY_LABEL, "true")
                            .put("kubernetes.io/hostname", host);
                    lease.withObjectProperty("spec")
                            .put("holderIdentity", holder)
                            .put("leaseDurationSeconds", DURATION_SECONDS)
                            .put("renewTime", now);
                }));
    }

    /// A sentence for each key in which a gateway of the last hour differs from this one.
    public List<String> mismatches(KeyFingerprints keys) {
        List<String> found = new ArrayList<>();
        for (ApiObject lease :
                object.map(each -> each.resource().listReadable(NAMESPACE, ListOptions.ALL).items())
                        .orElse(List.of())) {
            if (!isExpired(lease.tree().path("spec"))) {
                String other =
                        "The gateway on %s, last seen at %s, has "
                                .formatted(
                                        lease.label("kubernetes.io/hostname"),
                                        lease.tree().at("/spec/renewTime").asText());
                keys.differences(lease.meta()).forEach(each -> found.add(other + each));
            }
        }
        return found;
    }

    /// Deletes the expired identity leases of gateways and kube-apiservers.
    public void collectGarbage() {
        object.map(SystemObject::resource)
                .ifPresent(leases -> {
                    var steps = new IndependentSteps();
                    for (ApiObject lease :
                            leases.listReadable(NAMESPACE, ListOptions.ALL).items()) {
                        if (StoreSharing.IDENTITY.equals(lease.label(StoreSharing.IDENTITY_LABEL))
                                && isExpired(lease.tree().path("spec"))) {
                            var expired = new SystemObject(leases, lease.name());
                            steps.run(() -> expired.delete(lease.tree()));
                        }
                    }
                    steps.finish();
                });
    }

    private boolean isExpired(JsonNode spec) {
        return KubernetesTime.parse(spec.path("renewTime").asText(""))
                .map(renewed -> renewed.plusSeconds(spec.path("leaseDurationSeconds").asLong(0)))
                .filter(end -> !end.isBefore(clock.instant()))
                .isEmpty();
    }
}
