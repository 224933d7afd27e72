package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.PodView;
import java.util.List;

/// Copies the region and the zone of a node to the pods that are assigned to it, where their
/// containers can read them. Labels of the pod with these names are replaced.
public record PodTopologyLabels(ObjectLookup objects) implements AdmissionPlugin {
    private static final List<String> LABELS =
            List.of("topology.kubernetes.io/region", "topology.kubernetes.io/zone");

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !request.resource().groupResource().equals(PodAdmission.PODS)) {
            return;
        }
        boolean created = request.operation() == AdmissionRequest.Operation.CREATE;
        String node = new PodView(pod).nodeName();
        if (node.isEmpty() || !(created || request.subresource().equals("binding"))) {
            return;
        }
        // As in kube-apiserver, a pod for an unknown node costs no read of the store.
        objects.findCached(ObjectLookup.NODES, new NamespacedName("", node))
                .ifPresent(found -> copy(found.at("/metadata/labels"), pod));
    }

    private static void copy(JsonNode labels, ObjectNode pod) {
        for (String label : LABELS) {
            if (labels.has(label)) {
                ObjectMeta.of(pod)
                        .writable()
                        .withObjectProperty("labels")
                        .set(label, labels.get(label));
            }
        }
    }
}
