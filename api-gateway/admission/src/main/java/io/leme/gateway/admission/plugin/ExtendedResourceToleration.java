package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.node.TolerationLists;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.view.TaintEffect;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// Lets pods that request an extended resource run on nodes that have a taint with the name of that
/// resource, to keep other pods away.
public final class ExtendedResourceToleration implements AdmissionPlugin {
    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isAbout(request)) {
            return;
        }
        ObjectNode spec = PodAdmission.spec(pod);
        var resources = new TreeSet<String>();
        PodAdmission.containers(spec)
                .forEach(container ->
                        container
                                .at("/resources/requests")
                                .fieldNames()
                                .forEachRemaining(resources::add));
        resources.removeIf(name -> !isExtended(name));
        Set<String> present = new HashSet<>();
        spec.path("tolerations").forEach(each -> present.add(JsonEquality.key(each)));
        for (String resource : resources) {
            ObjectNode toleration = TolerationLists.entry(resource, TaintEffect.NO_SCHEDULE);
            if (!present.contains(JsonEquality.key(toleration))) {
                spec.withArrayProperty("tolerations").add(toleration);
            }
        }
    }

    /// Names without a domain, and those with one of Kubernetes, are native resources.
    private static boolean isExtended(String name) {
        return name.contains("/") && !name.contains("kubernetes.io/");
    }
}
