package io.leme.controllers.scheduler.volume;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.scheduler.filter.NodeFilter;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.filter.UnschedulableException;
import io.leme.controllers.scheduler.model.InlineDisk;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodCensus;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.VolumeBindingMode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The volumes of a pod, as they are during one attempt to schedule it.
public record PodVolumes(List<NodeFilter> filters, VolumeBindingFilter binding) {

    /// @throws UnschedulableException if a claim is missing or not usable yet
    public static PodVolumes of(
            PendingPod pod,
            StorageObjects storage,
            VolumeReservations reservations,
            PodCensus census)
            throws UnschedulableException {
        List<KubeObject> claims = claimsOf(pod.object(), storage);
        List<KubeObject> bound = new ArrayList<>();
        List<DelayedClaim> delayed = new ArrayList<>();
        for (KubeObject claim : claims) {
            if (StorageObjects.isBound(claim)) {
                bound.add(boundVolume(claim, storage));
            } else {
                delayed.add(
                        DelayedClaim.of(
                                claim, delayingClass(claim, storage), storage, reservations));
            }
        }
        var binding = new VolumeBindingFilter(bound, delayed);
        if (claims.isEmpty() && pod.footprint().disks().isEmpty()) {
            return new PodVolumes(List.of(), binding);
        }
        return new PodVolumes(
                List.of(
                        new ExclusiveVolumeFilter(pod.footprint(), claims, census),
                        new VolumeLimitFilter(pod.footprint(), storage),
                        binding,
                        new VolumeZoneFilter(bound)),
                binding);
    }

    /// @param node has passed the filters
    public VolumePlan plan(NodeInfo node) {
        return binding.plan(node);
    }

    private static List<KubeObject> claimsOf(KubeObject pod, StorageObjects storage)
            throws UnschedulableException {
        Map<NamespacedName, KubeObject> claims = new LinkedHashMap<>();
        for (JsonNode volume : pod.asPod().volumes()) {
            Optional<String> name = pod.asPod().claimName(volume);
            if (name.isPresent()) {
                var key = new NamespacedName(pod.namespace(), name.get());
                claims.put(key, usableClaim(pod, key, volume.has("ephemeral"), storage));
            }
        }
        return List.copyOf(claims.values());
    }

    private static KubeObject usableClaim(
            KubeObject pod, NamespacedName key, boolean ephemeral, StorageObjects storage)
            throws UnschedulableException {
        String named = "persistentvolumeclaim \"" + key.name() + "\"";
        KubeObject claim = storage.claims().get(key).orElse(null);
        if (claim == null) {
            throw unusable(
                    ephemeral
                            ? "waiting for ephemeral volume controller to create the " + named
                            : named + " not found");
        }
        if (claim.asClaim().is(ClaimPhase.LOST)) {
            throw unusable(
                    "%s bound to non-existent persistentvolume \"%s\""
                            .formatted(named, claim.asClaim().volumeName()));
        }
        if (claim.isTerminating()) {
            throw unusable(named + " is being deleted");
        }
        if (ephemeral && !claim.isControlledBy(pod)) {
            throw unusable(
                    "PVC %s was not created for pod %s (pod is not owner)"
                            .formatted(key, pod.key()));
        }
        return claim;
    }

    private static KubeObject boundVolume(KubeObject claim, StorageObjects storage)
            throws UnschedulableException {
        String missing = "persistentvolume \"" + claim.asClaim().volumeName() + "\" not found";
        return storage.volumeOf(claim)
                .orElseThrow(() -> new UnschedulableException(Obstacle.VOLUMES, missing));
    }

    private static KubeObject delayingClass(KubeObject claim, StorageObjects storage)
            throws UnschedulableException {
        return storage.classOf(claim)
                .filter(found -> VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER.isOf(found.tree()))
                .filter(_ -> claim.asClaim().volumeName().isEmpty())
                .orElseThrow(() -> unusable("pod has unbound immediate PersistentVolumeClaims"));
    }

    private static UnschedulableException unusable(String reason) {
        return new UnschedulableException(Obstacle.CLAIMS, reason);
    }

    /// VolumeRestrictions: only one pod may use a `ReadWriteOncePod` claim, and pods on one node
    /// may not share an inline disk that one of them writes.
    static final class ExclusiveVolumeFilter implements NodeFilter {
        private static final NodeRejection DISK_IN_USE =
                NodeRejection.resolvable(Obstacle.VOLUMES, "node(s) had no available disk");
        private static final NodeRejection CLAIM_IN_USE =
                NodeRejection.resolvable(
                        Obstacle.VOLUMES,
                        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod"
                                + " access mode already in-use by another pod");

        private final List<InlineDisk> disks;
        private final Set<NamespacedName> exclusiveClaims = new HashSet<>();
        private long otherUsers;

        ExclusiveVolumeFilter(PodFootprint pod, List<KubeObject> claims, PodCensus census) {
            this.disks = pod.disks();
            for (KubeObject claim : claims) {
                if (claim.asClaim().accessModes().contains("ReadWriteOncePod")) {
                    exclusiveClaims.add(claim.key());
                    otherUsers += census.usersOf(claim.key());
                }
            }
        }

        @Override
        public @Nullable NodeRejection check(NodeInfo node) {
            for (InlineDisk disk : disks) {
                if (node.pods().stream()
                        .flatMap(pod -> pod.disks().stream())
                        .anyMatch(disk::conflictsWith)) {
                    return DISK_IN_USE;
                }
            }
            return otherUsers > 0 ? CLAIM_IN_USE : null;
        }

        @Override
        public void suppose(PodFootprint other, NodeInfo node, int delta) {
            otherUsers += delta * other.claims().stream().filter(exclusiveClaims::contains).count();
        }
    }

    /// VolumeZone: a node must be in the zones and regions that the labels of the bound volumes
    /// name. A node without any such label passes, because its cluster may have only one zone.
    static final class VolumeZoneFilter implements NodeFilter {
        private static final NodeRejection ELSEWHERE =
                NodeRejection.unresolvable(
                        Obstacle.VOLUMES, "node(s) had no available volume zone");
        private static final String OLD_PREFIX = "failure-domain.beta.kubernetes.io/";
        private static final String PREFIX = "topology.kubernetes.io/";
        private static final List<String> KEYS =
                List.of(
                        PREFIX + "zone",
                        PREFIX + "region",
                        OLD_PREFIX + "zone",
                        OLD_PREFIX + "region");

        private final List<Location> locations = new ArrayList<>();

        /// @param newKey the successor of a deprecated `key`, for nodes that lack `key`
        private record Location(String key, String newKey, List<String> values) {
            boolean contains(NodeInfo node) {
                String value = node.label(key) == null ? node.label(newKey) : node.label(key);
                return value != null && values.contains(value);
            }
        }

        VolumeZoneFilter(List<KubeObject> boundVolumes) {
            for (KubeObject volume : boundVolumes) {
                for (String key : KEYS) {
                    String joined = volume.label(key);
                    if (joined != null && !joined.isEmpty()) {
                        String newKey = key.replace(OLD_PREFIX, PREFIX);
                        locations.add(new Location(key, newKey, List.of(joined.split("__"))));
                    }
                }
            }
        }

        @Override
        public @Nullable NodeRejection check(NodeInfo node) {
            return locations.stream().allMatch(location -> location.contains(node))
                            || KEYS.stream().allMatch(key -> node.label(key) == null)
                    ? null
                    : ELSEWHERE;
        }
    }
}
