package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.node.TolerationLists;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.QosClass;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.view.TaintEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Gives pods the default tolerations of their namespace, and refuses those that it does not allow.
/// Both are annotations of the namespace. Pods with resource requests also tolerate nodes that are
/// short of memory.
public record PodTolerationRestriction(ObjectLookup objects, ClusterTolerations cluster)
        implements AdmissionPlugin {
    private static final String PREFIX = "scheduler.alpha.kubernetes.io/";
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String MEMORY_PRESSURE = "node.kubernetes.io/memory-pressure";

    /// The tolerations of namespaces without annotations.
    ///
    /// @param allowed empty for all
    public record ClusterTolerations(List<JsonNode> defaults, List<JsonNode> allowed) {
        public static final ClusterTolerations NONE = new ClusterTolerations(List.of(), List.of());
    }

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isAbout(request)) {
            return;
        }
        ObjectNode spec = PodAdmission.spec(pod);
        List<JsonNode> added = new ArrayList<>();
        if (request.operation() == AdmissionRequest.Operation.CREATE) {
            annotation(request, "defaultTolerations")
                    .orElse(cluster.defaults())
                    .forEach(each -> added.add(each.deepCopy()));
        }
        if (QosClass.of(spec) != QosClass.BEST_EFFORT) {
            added.add(TolerationLists.entry(MEMORY_PRESSURE, TaintEffect.NO_SCHEDULE));
        }
        if (!added.isEmpty()) {
            TolerationLists.merge(spec, added);
        }
        validate(request);
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isAbout(request)) {
            return;
        }
        Optional<List<JsonNode>> ofNamespace = annotation(request, "tolerationsWhitelist");
        List<JsonNode> allowed = ofNamespace.orElse(cluster.allowed());
        if (!allowed.isEmpty() && !TolerationLists.areAllowed(pod.path("spec"), allowed)) {
            throw ApiErrors.unknown(
                    "pod tolerations (possibly merged with namespace default tolerations) conflict"
                            + " with its %s whitelist"
                                    .formatted(ofNamespace.isPresent() ? "namespace" : "cluster"));
        }
    }

    /// An empty annotation is an empty list, which takes the place of that of the cluster.
    private Optional<List<JsonNode>> annotation(AdmissionRequest request, String name) {
        return objects.namespace(request.namespace())
                .map(namespace -> ObjectMeta.of(namespace).annotations().get(PREFIX + name))
                .map(text -> parse(name, text));
    }

    private static List<JsonNode> parse(String name, String text) {
        if (text.isEmpty()) {
            return List.of();
        }
        try {
            JsonNode list = JSON.readTree(text);
            if (!list.isNull()
                    && !(list.isArray() && list.valueStream().allMatch(JsonNode::isObject))) {
                throw ApiErrors.unknown(
                        "the annotation %s%s of the namespace is not a list of tolerations"
                                .formatted(PREFIX, name));
            }
            return list.valueStream().toList();
        } catch (JsonProcessingException broken) {
            throw ApiErrors.unknown(
                    "the annotation %s%s of the namespace is not valid JSON: %s"
                            .formatted(PREFIX, name, broken.getOriginalMessage()));
        }
    }
}
