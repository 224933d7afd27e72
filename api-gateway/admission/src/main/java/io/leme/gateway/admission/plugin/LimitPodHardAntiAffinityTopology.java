package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;

/// Rejects pods whose required anti-affinity has a topology key other than the host name.
public final class LimitPodHardAntiAffinityTopology implements AdmissionPlugin {
    private static final String HOST = "kubernetes.io/hostname";

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isAbout(request)) {
            return;
        }
        JsonNode antiAffinity = pod.at("/spec/affinity/podAntiAffinity");
        for (JsonNode term : antiAffinity.path("requiredDuringSchedulingIgnoredDuringExecution")) {
            String key = term.path("topologyKey").asText("");
            if (!key.equals(HOST)) {
                throw PodAdmission.forbidden(
                        pod,
                        ("affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey %s but"
                                        + " only key %s is allowed")
                                .formatted(key, HOST));
            }
        }
    }
}
