package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Gives new volume claims, volumes and volume attributes classes a finalizer, so that they are not
/// deleted while they are in use. This is the plugin `StorageObjectInUseProtection` of
/// kube-apiserver. A controller removes the finalizers.
public final class StorageProtection implements AdmissionPlugin {
    /// The finalizer of each kind.
    public static final Map<GroupResource, String> FINALIZERS =
            Map.of(
                    new GroupResource("", "persistentvolumeclaims"),
                    "kubernetes.io/pvc-protection",
                    new GroupResource("", "persistentvolumes"),
                    "kubernetes.io/pv-protection",
                    new GroupResource("storage.k8s.io", "volumeattributesclasses"),
                    "kubernetes.io/vac-protection");

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode object = request.object();
        String finalizer = FINALIZERS.get(request.resource().groupResource());
        if (object == null
                || finalizer == null
                || request.operation() != AdmissionRequest.Operation.CREATE) {
            return;
        }
        ObjectMeta meta = ObjectMeta.of(object);
        List<String> finalizers = new ArrayList<>(meta.finalizers());
        if (!finalizers.contains(finalizer)) {
            finalizers.add(finalizer);
            meta.setFinalizers(finalizers);
        }
    }
}
