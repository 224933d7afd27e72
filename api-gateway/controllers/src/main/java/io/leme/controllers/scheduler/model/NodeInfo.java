package io.leme.controllers.scheduler.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.HostPort;
import io.leme.machinery.placement.ResourceVector;
import io.leme.machinery.placement.Taint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A node and the pods that are bound to it or assumed to be. It also exists for a node name that
/// only pods mention, because informers report pods and nodes in any order.
public final class NodeInfo {
    private final String name;
    private final Map<NamespacedName, PodFootprint> pods = new LinkedHashMap<>();
    private final Map<NamespacedName, PodFootprint> nominated = new LinkedHashMap<>();
    private final List<HostPort> hostPorts = new ArrayList<>();
    private final SortedMap<Integer, Integer> podsByPriority = new TreeMap<>();
    private NodeProperties properties = NodeProperties.ABSENT;
    private Map<String, Long> imageBytes = Map.of();
    private boolean exists;
    private long maxPods;
    private ResourceVector requested = ResourceVector.NONE;
    private ResourceVector scoredRequested = ResourceVector.NONE;
    private ResourceVector free = ResourceVector.NONE;

    NodeInfo(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    /// Whether there is a Node object.
    public boolean exists() {
        return exists;
    }

    public @Nullable String label(String key) {
        return properties.labels().get(key);
    }

    public List<Taint> taints() {
        return properties.taints();
    }

    public boolean isUnschedulable() {
        return properties.unschedulable();
    }

    public ResourceVector allocatable() {
        return properties.allocatable();
    }

    public ResourceVector requested() {
        return requested;
    }

    /// The sum of [PodFootprint#scoredRequests].
    public ResourceVector scoredRequested() {
        return scoredRequested;
    }

    public ResourceVector free() {
        return free;
    }

    public boolean hasMaxPods() {
        return pods.size() >= maxPods;
    }

    public boolean hasPodBelow(int priority) {
        return !podsByPriority.isEmpty() && podsByPriority.firstKey() < priority;
    }

    public List<HostPort> hostPorts() {
        return hostPorts;
    }

    /// The size of each image that the node has, by each of its names.
    public Map<String, Long> imageBytes() {
        return imageBytes;
    }

    public Collection<PodFootprint> pods() {
        return pods.values();
    }

    /// The pending pods for which room is being made here.
    public Collection<PodFootprint> nominated() {
        return nominated.values();
    }

    /// Does not update the [PodCensus]. Callers other than [ClusterModel] use it for a trial, and
    /// must undo it.
    public void add(PodFootprint pod) {
        pods.put(pod.key(), pod);
        podsByPriority.merge(pod.priority(), 1, Integer::sum);
        hostPorts.addAll(pod.hostPorts());
        setRequested(requested.plus(pod.requests()), scoredRequested.plus(pod.scoredRequests()));
    }

    /// The reverse of [#add].
    public void remove(PodFootprint pod) {
        pods.remove(pod.key());
        podsByPriority.computeIfPresent(
                pod.priority(), (_, count) -> count == 1 ? null : count - 1);
        pod.hostPorts().forEach(hostPorts::remove);
        if (!scoredRequested.isCapped()) {
            setRequested(
                    requested.minus(pod.requests()), scoredRequested.minus(pod.scoredRequests()));
            return;
        }
        setRequested(sum(PodFootprint::requests), sum(PodFootprint::scoredRequests));
    }

    Map<NamespacedName, PodFootprint> nominations() {
        return nominated;
    }

    /// @return whether anything has changed that filters read
    boolean update(Optional<KubeObject> node) {
        NodeProperties before = properties;
        boolean existed = exists;
        exists = node.isPresent();
        properties = node.map(NodeProperties::of).orElse(NodeProperties.ABSENT);
        imageBytes = node.map(NodeInfo::imagesOf).orElse(Map.of());
        maxPods = allocatable().get(ResourceVector.PODS);
        free = allocatable().minus(requested);
        return exists != existed || !properties.equals(before);
    }

    private ResourceVector sum(Function<PodFootprint, ResourceVector> amounts) {
        return pods().stream().map(amounts).reduce(ResourceVector.NONE, ResourceVector::plus);
    }

    private void setRequested(ResourceVector exact, ResourceVector scored) {
        requested = exact;
        scoredRequested = scored;
        free = allocatable().minus(exact);
    }

    private static Map<String, Long> imagesOf(KubeObject node) {
        Map<String, Long> sizes = new HashMap<>();
        for (JsonNode image : node.status().path("images")) {
            long bytes = image.path("sizeBytes").asLong();
            image.path("names").forEach(name -> sizes.put(name.asText(), bytes));
        }
        return sizes;
    }

    /// The fields of a Node object that the scheduler's filters read.
    public record NodeProperties(
            Map<String, String> labels,
            List<Taint> taints,
            boolean unschedulable,
            ResourceVector allocatable) {
        static final NodeProperties ABSENT =
                new NodeProperties(Map.of(), List.of(), true, ResourceVector.NONE);

        static NodeProperties of(KubeObject node) {
            // Interned, because scores compare the same keys and values for every node.
            Map<String, String> labels = new HashMap<>();
            node.meta().labels().forEach((key, value) -> labels.put(key.intern(), value.intern()));
            return new NodeProperties(
                    labels,
                    Taint.ofNode(node),
                    node.asNode().isUnschedulable(),
                    ResourceVector.allocatable(node));
        }
    }
}
