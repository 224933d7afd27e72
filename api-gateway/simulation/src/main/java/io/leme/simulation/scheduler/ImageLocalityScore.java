package io.leme.simulation.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.simulation.scheduler.model.ClusterModel;
import io.leme.simulation.scheduler.model.NodeInfo;
import java.util.ArrayList;
import java.util.List;

/// Prefers nodes that already have the images of a pod. An image counts by its size and by the
/// share of the nodes that have it, so that a rare image does not draw all its pods to one node.
final class ImageLocalityScore {
    private static final long MIN_BYTES = 23L * 1024 * 1024;
    private static final long MAX_BYTES_PER_IMAGE = 1000L * 1024 * 1024;

    private ImageLocalityScore() {}

    static long[] of(JsonNode podSpec, List<NodeInfo> nodes, ClusterModel model) {
        List<String> images = imagesOf(podSpec);
        if (images.stream().allMatch(image -> model.nodesWithImage(image) == 0)) {
            return NodeRanking.none();
        }
        long maxBytes = MAX_BYTES_PER_IMAGE * images.size();
        return NodeRanking.each(
                nodes,
                node -> {
                    double bytes = 0;
                    for (String image : images) {
                        double share = (double) model.nodesWithImage(image) / model.nodes().size();
                        bytes += share * node.imageBytes().getOrDefault(image, 0L);
                    }
                    long counted = Math.clamp((long) bytes, MIN_BYTES, maxBytes) - MIN_BYTES;
                    return NodeRanking.MAX_SCORE * counted / (maxBytes - MIN_BYTES);
                });
    }

    private static List<String> imagesOf(JsonNode podSpec) {
        List<String> images = new ArrayList<>();
        for (String list : List.of("initContainers", "containers")) {
            podSpec.path(list).forEach(container -> images.add(container.path("image").asText()));
        }
        for (JsonNode volume : podSpec.path("volumes")) {
            if (volume.has("image")) {
                images.add(volume.path("image").path("reference").asText());
            }
        }
        images.replaceAll(image ->
                image.lastIndexOf(':') > image.lastIndexOf('/') ? image : image + ":latest");
        return images;
    }
}
