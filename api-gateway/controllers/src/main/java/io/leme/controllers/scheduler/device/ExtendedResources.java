package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.placement.DeviceClaims;
import io.leme.machinery.placement.ResourceVector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The extended resources of a pod for which there are device classes. On a node that does not have
/// such a resource itself, the scheduler makes a claim for it.
///
/// @param classes the name of the class for each resource
record ExtendedResources(KubeObject pod, Map<String, String> classes) {
    private static final String IMPLICIT_PREFIX = "deviceclass.resource.kubernetes.io/";
    private static final String ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

    /// Stands for the generated name until the claim is created.
    private static final String PLACEHOLDER = "<extended-resources>";

    /// A claim that is yet to be created.
    ///
    /// @param mappings which container uses which request, for the status of the pod
    record NewClaim(KubeObject claim, ArrayNode mappings) {}

    /// Of several classes for one name, the newest counts.
    static ExtendedResources of(PendingPod pod, List<KubeObject> deviceClasses) {
        Map<String, String> classes = new TreeMap<>();
        deviceClasses.sort(
                Comparator.comparing(KubeObject::created)
                        .thenComparing(KubeObject::name, Comparator.reverseOrder()));
        for (KubeObject each : deviceClasses) {
            classes.put(IMPLICIT_PREFIX + each.name(), each.name());
            classes.put(each.spec().path("extendedResourceName").asText(), each.name());
        }
        classes.keySet().removeIf(resource -> pod.footprint().requests().get(resource) == 0);
        return new ExtendedResources(pod.object(), classes);
    }

    static boolean isClaimOfScheduler(KubeObject claim) {
        return claim.annotation(ANNOTATION).isPresent();
    }

    /// Empty if the node has all the resources itself.
    Optional<NewClaim> claimOn(NodeInfo node) {
        if (classes.isEmpty()) {
            return Optional.empty();
        }
        var builder = new ClaimBuilder(pod);
        classes.forEach((resource, deviceClass) -> {
            if (node.allocatable().get(resource) == 0) {
                builder.add(resource, deviceClass);
            }
        });
        if (builder.requests.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode claim = DeviceClaims.CLAIM.newObject(pod.namespace(), PLACEHOLDER);
        ObjectNode metadata =
                ObjectMeta.of(claim)
                        .writable()
                        .put("generateName", pod.name() + "-extended-resources-");
        metadata.putObject("annotations").put(ANNOTATION, "true");
        metadata.putArray("ownerReferences")
                .add(pod.reference().asController().without("blockOwnerDeletion"));
        claim.putObject("spec")
                .putObject("devices")
                .putArray("requests")
                .addAll(builder.requests.values());
        return Optional.of(
                new NewClaim(new KubeObject(DeviceClaims.CLAIM, claim), builder.mappings));
    }

    /// Gives each lasting container a request. Init containers use the devices of the containers
    /// that start after them, and share one more request if those are too few.
    private static final class ClaimBuilder {
        final Map<String, ObjectNode> requests = new TreeMap<>();
        final ArrayNode mappings = JsonNodeFactory.instance.arrayNode();
        private final List<JsonNode> containers = new ArrayList<>();
        private final int initCount;

        ClaimBuilder(KubeObject pod) {
            pod.spec().path("initContainers").forEach(containers::add);
            this.initCount = containers.size();
            pod.spec().path("containers").forEach(containers::add);
        }

        void add(String resource, String deviceClass) {
            List<Integer> asking =
                    IntStream.range(0, containers.size())
                            .filter(i -> count(i, resource) > 0)
                            .boxed()
                            .toList();
            List<Integer> lasting =
                    asking.stream()
                            .filter(i -> i >= initCount || containers.get(i).has("restartPolicy"))
                            .toList();
            for (int i : lasting) {
                request(i, resource, deviceClass, count(i, resource));
                map(i, resource, i);
            }
            Map<Integer, Long> lacking = new TreeMap<>();
            asking.stream()
                    .filter(i -> !lasting.contains(i))
                    .forEach(i -> lacking.put(i, reuse(i, resource, lasting)));
            lacking.values().removeIf(count -> count <= 0);
            lacking.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .ifPresent(most -> {
                        request(most.getKey(), resource, deviceClass, most.getValue());
                        lacking.keySet().forEach(i -> map(i, resource, most.getKey()));
                    });
        }

        /// @return how many devices the init container still lacks
        private long reuse(int init, String resource, List<Integer> lasting) {
            long lacking = count(init, resource);
            for (int later : lasting) {
                if (later > init && lacking > 0) {
                    map(init, resource, later);
                    lacking -= count(later, resource);
                }
            }
            return lacking;
        }

        private void request(int container, String resource, String deviceClass, long count) {
            String name = requestName(container, resource);
            ObjectNode request = mappings.objectNode().put("name", name);
            request.putObject("exactly")
                    .put("deviceClassName", deviceClass)
                    .put("allocationMode", "ExactCount")
                    .put("count", count);
            requests.put(name, request);
        }

        private void map(int container, String resource, int requester) {
            mappings.addObject()
                    .put("containerName", containers.get(container).path("name").asText())
                    .put("resourceName", resource)
                    .put("requestName", requestName(requester, resource));
        }

        private String requestName(int container, String resource) {
            long rank =
                    amounts(container)
                            .propertyStream()
                            .filter(each -> each.getKey().compareTo(resource) < 0)
                            .count();
            return "container-" + container + "-request-" + rank;
        }

        private long count(int container, String resource) {
            return ResourceVector.amount(resource, amounts(container).path(resource));
        }

        private JsonNode amounts(int container) {
            return containers.get(container).at("/resources/requests");
        }
    }
}
