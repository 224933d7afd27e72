package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.pod.PodReferences;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.PodView;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Limits the tokens that a kubelet gets for a pod to the audiences that the pod's volumes need, so
/// that it can't act as the pod towards other services. A role can allow more.
record TokenAudiences(ObjectLookup objects, PermissionCheck permissions) {
    private static final String VERB = "request-serviceaccounts-token-audience";
    private static final GroupVersionResource CLAIMS =
            new GroupVersionResource("", "v1", "persistentvolumeclaims");
    private static final GroupVersionResource VOLUMES =
            new GroupVersionResource("", "v1", "persistentvolumes");
    private static final GroupVersionResource DRIVERS =
            new GroupVersionResource("storage.k8s.io", "v1", "csidrivers");

    /// The CSI drivers that serve former built-in types of volumes.
    private static final Map<String, String> MIGRATED =
            Map.of(
                    "awsElasticBlockStore", "ebs.csi.aws.com",
                    "azureDisk", "disk.csi.azure.com",
                    "azureFile", "file.csi.azure.com",
                    "cinder", "cinder.csi.openstack.org",
                    "gcePersistentDisk", "pd.csi.storage.gke.io",
                    "portworxVolume", "pxd.portworx.com",
                    "vsphereVolume", "csi.vsphere.vmware.com");

    /// @param request for a token that is bound to the pod. No audience stands for the gateway.
    void check(KubeletRequest request, JsonNode pod) {
        JsonNode audiences = request.after().at("/spec/audiences");
        if (audiences.size() > 1) {
            throw request.refusal("node may only request 0 or 1 audiences");
        }
        String audience = audiences.path(0).asText("");
        var references = new PodReferences(pod);
        if (references
                        .projections()
                        .anyMatch(each -> isFor(each.path("serviceAccountToken"), audience))
                || isOfDriver(request, references, audience)) {
            return;
        }
        User kubelet = request.request().requester();
        var access =
                new PermissionCheck.ResourceAccess(
                        VERB,
                        "",
                        audience,
                        "",
                        request.request().namespace(),
                        request.request().name());
        if (!permissions.onResource(kubelet, access).allowed()) {
            throw request.refusal(
                    "%s is not authorized to request tokens for audience %s"
                            .formatted(kubelet.name(), GoText.quoted(audience)));
        }
    }

    /// A volume whose objects can't be read is an error only if no other one has the audience. Only
    /// a missing object refuses the token for good.
    private boolean isOfDriver(KubeletRequest request, PodReferences references, String audience) {
        Set<String> errors = new LinkedHashSet<>();
        ApiException undecided = null;
        for (JsonNode volume : references.volumes().toList()) {
            try {
                JsonNode source =
                        new PodView(references.pod())
                                .claimName(volume)
                                .map(claim -> boundVolume(request.request().namespace(), claim))
                                .orElse(volume);
                if (driver(source).filter(each -> asksFor(each, audience)).isPresent()) {
                    return true;
                }
            } catch (ApiException failure) {
                errors.add(failure.status().message());
                undecided = failure.is(StatusReason.NOT_FOUND) ? undecided : failure;
            }
        }
        if (undecided != null) {
            throw ApiErrors.tooManyRequests(
                    "the audience can't be validated now: " + undecided.status().message(), 1);
        }
        if (!errors.isEmpty()) {
            throw request.refusal(
                    "error validating audience %s: %s"
                            .formatted(
                                    GoText.quoted(audience),
                                    errors.size() == 1 ? String.join("", errors) : errors));
        }
        return false;
    }

    private JsonNode boundVolume(String namespace, String claim) {
        String volume =
                new ClaimView(get(CLAIMS, "persistentvolumeclaim", namespace, claim)).volumeName();
        return get(VOLUMES, "persistentvolume", "", volume).path("spec");
    }

    /// @param source a volume of a pod, or the `spec` of a persistent volume
    private static Optional<String> driver(JsonNode source) {
        String named = source.at("/csi/driver").asText("");
        return named.isEmpty()
                ? MIGRATED.keySet().stream().filter(source::hasNonNull).findAny().map(MIGRATED::get)
                : Optional.of(named);
    }

    private boolean asksFor(String driver, String audience) {
        return get(DRIVERS, "csidriver", "", driver)
                .at("/spec/tokenRequests")
                .valueStream()
                .anyMatch(each -> isFor(each, audience));
    }

    private static boolean isFor(JsonNode token, String audience) {
        return token.isObject() && token.path("audience").asText("").equals(audience);
    }

    /// @param singular names the resource in the error, as kube-apiserver does here
    private JsonNode get(
            GroupVersionResource resource, String singular, String namespace, String name) {
        return Optional.of(name)
                .filter(each -> !each.isEmpty())
                .flatMap(each -> objects.find(resource, new NamespacedName(namespace, each)))
                .orElseThrow(() ->
                        ApiErrors.notFound(new GroupResource(resource.group(), singular), name));
    }
}
