package io.leme.controllers.scheduler.volume;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.scheduler.filter.NodeFilter;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// NodeVolumeLimits: a node attaches at most as many volumes of a CSI driver as its CSINode says.
/// Those that are not yet detached from it count too.
final class VolumeLimitFilter implements NodeFilter {
    private static final NodeRejection TOO_MANY =
            NodeRejection.resolvable(Obstacle.VOLUMES, "node(s) exceed max volume count");

    private final StorageObjects storage;
    private final Set<Attachment> wanted;
    private final Map<NamespacedName, Optional<Attachment>> byClaim = new HashMap<>();

    private record Attachment(String driver, String volume) {}

    VolumeLimitFilter(PodFootprint pod, StorageObjects storage) {
        this.storage = storage;
        this.wanted = attachments(List.of(pod));
    }

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        Optional<KubeObject> csiNode = storage.csiNodes().get("", node.name());
        if (csiNode.isEmpty()) {
            return null;
        }
        for (JsonNode driver : csiNode.get().spec().path("drivers")) {
            JsonNode limit = driver.path("allocatable").path("count");
            if (limit.isNumber() && exceeds(node, driver.path("name").asText(), limit.asInt())) {
                return TOO_MANY;
            }
        }
        return null;
    }

    private boolean exceeds(NodeInfo node, String driver, int limit) {
        List<Attachment> own =
                wanted.stream().filter(each -> each.driver().equals(driver)).toList();
        if (own.isEmpty()) {
            return false;
        }
        Set<Attachment> attached = attachments(node.pods());
        if (!attached.addAll(own)) {
            return false;
        }
        for (KubeObject each : storage.attachments().indexed(ObjectIndex.NODE_NAME, node.name())) {
            storage.volumes()
                    .get("", each.spec().at("/source/persistentVolumeName").asText())
                    .flatMap(VolumeLimitFilter::ofVolume)
                    .ifPresent(attached::add);
        }
        return attached.stream().filter(each -> each.driver().equals(driver)).count() > limit;
    }

    private Set<Attachment> attachments(Collection<PodFootprint> pods) {
        Set<Attachment> all = new HashSet<>();
        for (PodFootprint pod : pods) {
            for (NamespacedName claim : pod.claims()) {
                byClaim.computeIfAbsent(
                                claim, key -> storage.claims().get(key).flatMap(this::attachment))
                        .ifPresent(all::add);
            }
        }
        return all;
    }

    /// A claim without a volume counts as one volume of the provisioner of its class.
    private Optional<Attachment> attachment(KubeObject claim) {
        Optional<KubeObject> volume = storage.volumeOf(claim);
        if (volume.isEmpty()) {
            return storage.classOf(claim)
                    .map(found -> found.tree().path("provisioner").asText())
                    .map(driver -> new Attachment(driver, "claim " + claim.key()));
        }
        return ofVolume(volume.get());
    }

    private static Optional<Attachment> ofVolume(KubeObject volume) {
        return Optional.ofNullable(volume.spec().get("csi"))
                .map(csi ->
                        new Attachment(
                                csi.path("driver").asText(), csi.path("volumeHandle").asText()));
    }
}
