package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Adds the node selector of a namespace, an annotation such as `env=prod,disk=ssd`, to its new
/// pods.
public final class PodNodeSelector implements AdmissionPlugin {
    public static final String CLUSTER_DEFAULT = "clusterDefaultNodeSelector";

    private static final String ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector";
    private static final String SELECTOR = "nodeSelector";

    private final ObjectLookup objects;
    private final Map<String, Map<String, String>> configured;

    /// @param configured by namespace, the only labels that its pods may select; and by
    ///   [#CLUSTER_DEFAULT], the selector of namespaces without the annotation
    public PodNodeSelector(ObjectLookup objects, Map<String, Map<String, String>> configured) {
        this.objects = objects;
        this.configured = Map.copyOf(configured);
    }

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isCreation(request)) {
            return;
        }
        Map<String, String> selector = selector(request);
        requireNoConflict(pod, selector);
        if (!selector.isEmpty()) {
            ObjectNode own = PodAdmission.spec(pod).withObjectProperty(SELECTOR);
            selector.forEach(own::put);
        }
        requireAllowed(pod, request.namespace());
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod != null && PodAdmission.isCreation(request)) {
            requireNoConflict(pod, selector(request));
            requireAllowed(pod, request.namespace());
        }
    }

    private static void requireNoConflict(ObjectNode pod, Map<String, String> selector) {
        JsonNode own = pod.path("spec").path(SELECTOR);
        selector.forEach((label, value) -> {
            if (!own.path(label).asText(value).equals(value)) {
                throw PodAdmission.forbidden(
                        pod,
                        "pod node label selector conflicts with its namespace node label"
                                + " selector");
            }
        });
    }

    private void requireAllowed(ObjectNode pod, String namespace) {
        Map<String, String> allowed = configured.getOrDefault(namespace, Map.of());
        pod.path("spec")
                .path(SELECTOR)
                .forEachEntry((label, value) -> {
                    if (!allowed.isEmpty() && !value.asText("").equals(allowed.get(label))) {
                        throw PodAdmission.forbidden(
                                pod,
                                "pod node label selector labels conflict with its"
                                        + " namespace whitelist");
                    }
                });
    }

    private Map<String, String> selector(AdmissionRequest request) {
        return objects.namespace(request.namespace())
                .map(namespace -> ObjectMeta.of(namespace).annotations().get(ANNOTATION))
                .map(PodNodeSelector::parse)
                .orElseGet(() -> configured.getOrDefault(CLUSTER_DEFAULT, Map.of()));
    }

    /// Reads a selector such as `env=prod,disk=ssd`.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException if it is invalid
    public static Map<String, String> parse(String text) {
        Map<String, String> selector = new TreeMap<>();
        if (text.isEmpty()) {
            return selector;
        }
        for (String requirement : text.split(",", -1)) {
            List<String> parts = Arrays.asList(requirement.split("=", -1));
            if (parts.size() != 2) {
                throw ApiErrors.unknown("invalid selector: [" + String.join(" ", parts) + "]");
            }
            String label = parts.getFirst().strip();
            String value = parts.getLast().strip();
            if (!NameRules.qualifiedName(label).isEmpty()
                    || !NameRules.labelValue(value).isEmpty()) {
                throw ApiErrors.unknown("invalid selector: [" + label + " " + value + "]");
            }
            selector.put(label, value);
        }
        return selector;
    }
}
