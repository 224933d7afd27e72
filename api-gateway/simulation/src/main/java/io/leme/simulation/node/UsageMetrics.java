package io.leme.simulation.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Computes the objects of `metrics.k8s.io` for the simulated nodes that run pods, and for their
/// running pods.
///
/// Threads: any.
public final class UsageMetrics {
    public static final ApiKind NODE_METRICS =
            new ApiKind(ApiKind.POD_METRICS.group(), "v1beta1", "NodeMetrics", "nodes");

    /// The usage of a node without any pod.
    private static final ComputeUsage SYSTEM = ComputeUsage.of("50m", "256Mi");

    private final ControllerContext context;
    private final Informer pods;
    private final Informer nodes;
    private final List<Informer> workloads;

    public UsageMetrics(ControllerContext context) {
        this.context = context;
        this.pods = context.informer(ApiKind.POD);
        this.nodes = context.informer(ApiKind.NODE);
        this.workloads = new ArrayList<>(context.scalableWorkloads());
        workloads.add(context.informer(ApiKind.DAEMON_SET));
    }

    /// Sorted by namespace and name.
    ///
    /// @param namespace empty for all namespaces
    public List<ObjectNode> ofPods(
            String namespace, LabelSelector labels, Predicate<NamespacedName> wanted) {
        var loads = new PodLoads(pods, context.informer(ApiKind.REPLICA_SET), workloads);
        List<KubeObject> found = namespace.isEmpty() ? pods.all() : pods.select(namespace, labels);
        return selected(found, labels, wanted)
                .filter(pod ->
                        nodes.get("", pod.asPod().nodeName())
                                .filter(UsageMetrics::reports)
                                .isPresent())
                .flatMap(pod -> podMetrics(pod, loads.of(pod)).stream())
                .toList();
    }

    /// Sorted by name.
    public List<ObjectNode> ofNodes(LabelSelector labels, Predicate<NamespacedName> wanted) {
        var loads = new PodLoads(pods, context.informer(ApiKind.REPLICA_SET), workloads);
        return selected(nodes.all(), labels, wanted)
                .filter(UsageMetrics::reports)
                .map(node -> nodeMetrics(node, loads))
                .toList();
    }

    /// The usage of a resource by a node, or by all containers of a pod.
    ///
    /// @param metrics an object that was computed here
    public static String total(ObjectNode metrics, String resource) {
        JsonNode parts =
                metrics.has("usage")
                        ? metrics.arrayNode().add(metrics)
                        : metrics.path("containers");
        return parts.valueStream()
                .map(part -> part.path("usage"))
                .map(usage ->
                        ComputeUsage.of(usage.path("cpu").asText(), usage.path("memory").asText()))
                .reduce(ComputeUsage::plus)
                .map(sum -> sum.toJson().path(resource).asText())
                .orElse("0");
    }

    private static Stream<KubeObject> selected(
            List<KubeObject> objects, LabelSelector labels, Predicate<NamespacedName> wanted) {
        return objects.stream()
                .filter(object -> wanted.test(object.key()) && object.matches(labels))
                .sorted(Comparator.comparing(KubeObject::key));
    }

    private static boolean reports(KubeObject node) {
        return SimulatedNode.of(node).filter(SimulatedNode::runsPods).isPresent();
    }

    private Optional<ObjectNode> podMetrics(KubeObject pod, Map<String, ComputeUsage> containers) {
        if (containers.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode metrics = sample(ApiKind.POD_METRICS, pod);
        ArrayNode list = metrics.putArray("containers");
        containers.forEach(
                (name, usage) -> list.addObject().put("name", name).set("usage", usage.toJson()));
        return Optional.of(metrics);
    }

    private ObjectNode nodeMetrics(KubeObject node, PodLoads loads) {
        ComputeUsage total =
                pods.indexed(ObjectIndex.NODE_NAME, node.name()).stream()
                        .flatMap(pod -> loads.of(pod).values().stream())
                        .reduce(SYSTEM, ComputeUsage::plus);
        return sample(NODE_METRICS, node).set("usage", total.toJson());
    }

    /// Metrics without the usage. The window is `0s`, because an autoscaler ignores the CPU of a
    /// pod that became ready within the window.
    private ObjectNode sample(ApiKind kind, KubeObject subject) {
        String now = KubernetesTime.seconds(context.now());
        ObjectNode metrics = kind.newObject(subject.namespace(), subject.name());
        ObjectNode metadata = metrics.withObjectProperty("metadata").put("creationTimestamp", now);
        if (!subject.labels().isEmpty()) {
            metadata.set("labels", subject.labels());
        }
        return metrics.put("timestamp", now).put("window", "0s");
    }
}
