package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.PullPolicy;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.view.ContainerView;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets nodes pull the images of all new pods, so that a private image on a node can be used only
/// by pods with the credentials for it.
public final class AlwaysPullImages implements AdmissionPlugin {
    private static final String ALWAYS = PullPolicy.ALWAYS.text();
    private static final String POLICY = "imagePullPolicy";

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod != null && hasNewImages(request, pod)) {
            JsonNode spec = pod.path("spec");
            ContainerView.all(spec).forEach(each -> ((ObjectNode) each.json()).put(POLICY, ALWAYS));
            imageVolumes(spec).forEach(volume -> ((ObjectNode) volume).put("pullPolicy", ALWAYS));
        }
    }

    /// A webhook or a policy may have changed the pod since, or added a container.
    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !hasNewImages(request, pod)) {
            return;
        }
        JsonNode spec = pod.path("spec");
        for (String list : ContainerView.LISTS) {
            for (int i = 0; i < spec.path(list).size(); i++) {
                requireAlways(
                        pod,
                        "spec.%s[%d].%s".formatted(list, i, POLICY),
                        spec.path(list).get(i).path(POLICY));
            }
        }
        for (int i = 0; i < spec.path("volumes").size(); i++) {
            if (spec.path("volumes").get(i).path("image") instanceof ObjectNode image) {
                requireAlways(
                        pod, "spec.volumes[" + i + "].image.pullPolicy", image.path("pullPolicy"));
            }
        }
    }

    private static void requireAlways(ObjectNode pod, String field, JsonNode policy) {
        if (!PullPolicy.ALWAYS.is(policy)) {
            throw PodAdmission.forbidden(
                    pod,
                    "%s: Unsupported value: \"%s\": supported values: \"%s\""
                            .formatted(field, policy.asText(""), ALWAYS));
        }
    }

    private static boolean hasNewImages(AdmissionRequest request, ObjectNode pod) {
        ObjectNode before = request.oldObject();
        return PodAdmission.isAbout(request)
                && (before == null || !images(before).containsAll(images(pod)));
    }

    private static Set<String> images(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        return Stream.concat(
                        ContainerView.all(spec).map(ContainerView::image),
                        imageVolumes(spec).map(volume -> volume.path("reference").asText("")))
                .collect(Collectors.toSet());
    }

    private static Stream<JsonNode> imageVolumes(JsonNode spec) {
        return spec.path("volumes")
                .valueStream()
                .map(volume -> volume.path("image"))
                .filter(JsonNode::isObject);
    }
}
