package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.ClaimView;
import java.math.BigDecimal;

/// Refuses to enlarge a bound volume claim unless its storage class allows that. This is the plugin
/// `PersistentVolumeClaimResize` of kube-apiserver.
public record VolumeClaimResize(ObjectLookup objects) implements AdmissionPlugin {
    private static final GroupVersionResource CLASSES =
            new GroupVersionResource("storage.k8s.io", "v1", "storageclasses");

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode claim = request.object();
        ObjectNode before = request.oldObject();
        if (claim == null
                || before == null
                || !request.subresource().isEmpty()
                || !request.resource().groupResource().equals(ResourceUsage.CLAIMS)
                || !new ClaimView(before).is(ClaimPhase.BOUND)
                || size(claim).compareTo(size(before)) <= 0) {
            return;
        }
        String storageClass = new ClaimView(claim).className();
        boolean allowed =
                !storageClass.isEmpty()
                        && storageClass.equals(new ClaimView(before).className())
                        && objects.find(CLASSES, new NamespacedName("", storageClass))
                                .filter(each -> each.path("allowVolumeExpansion").asBoolean(false))
                                .isPresent();
        if (!allowed) {
            throw request.forbidden(
                    "only dynamically provisioned pvc can be resized and the storageclass that"
                            + " provisions the pvc must support resize");
        }
    }

    private static BigDecimal size(ObjectNode claim) {
        return Quantity.amountOrZero(new ClaimView(claim).size());
    }
}
